package io.unidatum.exchange.book;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks that the library depends only on the JDK and Agrona. */
@AnalyzeClasses(packages = "io.unidatum.exchange.book", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class BookDependencyTest {
    @ArchTest
    static final ArchRule BOOK_STANDS_ALONE = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java.lang..", "java.util..", "org.agrona..", "io.unidatum.exchange.book..");
}
