package io.unidatum.exchange.system.advisories;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that no production library has a version with a listed vulnerability. */
class AdvisoryListTest {
    static final Path LIST = Path.of("src/test/resources/advisories.tsv");

    /** Each line names a vulnerability and explains why it does not affect the exchange. */
    private static final Path ACCEPTED = Path.of("src/test/resources/accepted-advisories.tsv");

    @Test
    @Slow
    void shouldUseNoVersionWithAKnownVulnerability() throws IOException {
        final Map<String, String> versions = ProductionLibraries.read();
        final List<Advisory> known =
                Files.readAllLines(LIST).stream().map(Advisory::parse).toList();

        assertThat(known.stream().map(Advisory::library))
                .as("new libraries need a look at their advisories: make -f Makefile.exchange advisories")
                .containsAll(versions.keySet());
        assertThat(known.stream()
                        .filter(advisory -> versions.containsKey(advisory.library())
                                && advisory.concerns(versions.get(advisory.library())))
                        .map(Advisory::vulnerability)
                        .distinct())
                .as("take a version that is not affected (https://github.com/advisories), or say in " + ACCEPTED
                        + " why the exchange is not concerned; take back what no longer applies")
                .containsExactlyInAnyOrderElementsOf(accepted());
    }

    private static List<String> accepted() throws IOException {
        return Files.readAllLines(ACCEPTED).stream()
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
    }

    @Test
    void shouldDistinguishAffectedVersionsFromOthers() {
        final Advisory fixed = Advisory.parse("g:a\tGHSA-1\tCVE-1\t4.2.0.Alpha1\t4.2.5.Final");
        final Advisory lastAffected = Advisory.parse("g:a\tGHSA-2\t-\t0\t>2.9");
        final Advisory open = Advisory.parse("g:a\tGHSA-3\t-\t3.0\t-");

        assertThat(List.of("4.2.0.Alpha1", "4.2.0.Final", "4.2.4.Final")).allMatch(fixed::concerns);
        assertThat(List.of("4.1.125.Final", "4.2.5.Final", "4.2.17.Final")).noneMatch(fixed::concerns);
        assertThat(List.of("0.1", "2.9")).allMatch(lastAffected::concerns);
        assertThat(List.of("2.9.1", "2.10")).noneMatch(lastAffected::concerns);
        assertThat(open.concerns("3.1")).isTrue();
        assertThat(open.concerns("3.0-rc1")).isFalse();
    }
}
