package io.unidatum.exchange.system;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.syntax.elements.ClassesThat;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;

/**
 * Begins rules that do not apply to benchmarks, which may use any part of the exchange. An import option would do the
 * same, but ArchUnit would then read all classes a second time and keep both copies.
 */
final class ProductClasses {
    private ProductClasses() {}

    static ClassesThat<GivenClassesConjunction> noProductClassesThat() {
        return noClasses()
                .that()
                .resideOutsideOfPackage("io.unidatum.exchange.benchmarks..")
                .and();
    }
}
