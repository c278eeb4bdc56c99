package io.unidatum.exchange.client.binary;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks that the library depends only on the JDK, Agrona and the codecs. */
@AnalyzeClasses(packages = "io.unidatum.exchange.client", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class TraderClientDependencyTest {
    @ArchTest
    static final ArchRule CLIENT_STANDS_ALONE = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.net.ssl..",
                    "org.agrona..",
                    "io.unidatum.exchange.sbe..",
                    "io.unidatum.exchange.protocol..",
                    "io.unidatum.exchange.client.binary");
}
