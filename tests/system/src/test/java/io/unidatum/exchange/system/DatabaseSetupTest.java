package io.unidatum.exchange.system;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static io.unidatum.exchange.system.ProductClasses.noProductClassesThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import org.flywaydb.core.Flyway;

/** Every process sets up its database through {@link PoolBuilder} and {@link Migrations}. */
@ArchTag("slow")
@AnalyzeClasses(
        packages = "io.unidatum.exchange",
        importOptions = {ImportOption.DoNotIncludeTests.class, WithoutTestSupport.class})
class DatabaseSetupTest {
    @ArchTest
    static final ArchRule ONLY_THE_BUILDER_CREATES_POOLS = noProductClassesThat()
            .doNotBelongToAnyOf(PoolBuilder.class)
            .should()
            .callConstructorWhere(targetOwner(belongToAnyOf(HikariConfig.class, HikariDataSource.class)));

    @ArchTest
    static final ArchRule ONLY_MIGRATIONS_RUNS_FLYWAY = noProductClassesThat()
            .doNotBelongToAnyOf(Migrations.class)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Flyway.class);
}
