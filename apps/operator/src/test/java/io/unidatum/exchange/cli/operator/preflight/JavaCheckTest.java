package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class JavaCheckTest {
    @Test
    void shouldNameASlowerRuntimeAndThePackageThatReplacesIt() {
        assertThat(report("17.0.15", false, false))
                .startsWith("BEWARE  Java: JDK 17.0.15 in /jdk is slower than JDK 25")
                .contains("install the package exchange-runtime", "for a clone of the repository, JDK 25")
                .doesNotContain("JAVA_HOME");
    }

    @Test
    void shouldNameTheVariableThatWouldHideThePackage() {
        assertThat(report("21.0.7", true, false)).contains("unset JAVA_HOME");
    }

    @Test
    void shouldSayHowToGetAMissingCache() {
        assertThat(report("25.0.3", false, false)).startsWith("BEWARE").contains("exchange prepare-classes");
    }

    @Test
    void shouldAcceptTheMeasuredRuntimeWithItsCache() {
        assertThat(report("25.0.3", false, true)).isEqualTo("OK      Java: JDK 25.0.3 in /jdk, with its class cache\n");
    }

    private static String report(final String version, final boolean isChosenByVariable, final boolean usesCache) {
        final StringWriter printed = new StringWriter();
        new JavaCheck(Runtime.Version.parse(version), "/jdk", isChosenByVariable, usesCache)
                .run(new Findings(new PrintWriter(printed)));
        return printed.toString();
    }
}
