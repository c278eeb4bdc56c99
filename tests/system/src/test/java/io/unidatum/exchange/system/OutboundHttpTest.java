package io.unidatum.exchange.system;

import static io.unidatum.exchange.system.ProductClasses.noProductClassesThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import java.util.regex.Pattern;

/** All HTTP calls go through one class, which limits the time and size of the whole response. */
@ArchTag("slow")
@AnalyzeClasses(
        packages = "io.unidatum.exchange",
        importOptions = {ImportOption.DoNotIncludeTests.class, WithoutTestSupport.class})
class OutboundHttpTest {
    private static final Pattern OTHER_CLIENTS = Pattern.compile(String.join(
            "|",
            "java\\.net\\.http\\.HttpClient\\W.*",
            "okhttp3\\..*",
            "java\\.net\\.URL\\.(openConnection|openStream|getContent)\\(.*",
            "io\\.vertx\\.core\\.Vertx\\.(createHttpClient|httpClientBuilder)\\(.*",
            "io\\.vertx\\.core\\.http\\.HttpClient(Agent|Connection|Request)?\\..*",
            "io\\.vertx\\.ext\\.web\\.client\\..*"));

    /** Load generators, drills and test support, which are not part of a production installation. */
    private static final String[] DEVELOPMENT_TOOLS = {
        "..cli.demo..", "..cli.rest..", "..driver..", "..drills..", "..anvil..", "..simulator.."
    };

    @ArchTest
    static final ArchRule ONLY_THE_BOUNDED_CLIENT_MAKES_CALLS = noProductClassesThat()
            .resideOutsideOfPackages(DEVELOPMENT_TOOLS)
            .and()
            .resideOutsideOfPackage(BoundedHttpClient.class.getPackageName())
            .and()
            // It opens a WebSocket to a gateway of its own, while the class cache is built.
            .doNotHaveSimpleName("TrainingWorkload")
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe("another HTTP client is used", OutboundHttpTest::usesOtherClient));

    private static boolean usesOtherClient(final JavaAccess<?> access) {
        return OTHER_CLIENTS.matcher(access.getTarget().getFullName()).matches();
    }
}
