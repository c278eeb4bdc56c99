package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class JavaAgeCheckTest {
    @Test
    void shouldAcceptARuntimeThatIsAtMostOneUpdateOld() {
        assertThat(report("2026-04-21", "2026-04-21")).isEmpty();
        assertThat(report("2026-04-21", "2026-10-31")).isEmpty();
        assertThat(report("2026-10-20", "2027-04-30")).isEmpty();
    }

    @Test
    void shouldWarnOnceTheMonthOfTheSecondUpdateHasEnded() {
        assertThat(report("2026-04-21", "2026-11-01"))
                .startsWith("BEWARE  Java updates: the JDK of 2026-04-21")
                .contains("2 quarterly updates", "exchange manual runtime#security-updates");
    }

    @Test
    void shouldCountFromAReleaseBetweenTwoUpdates() {
        assertThat(report("2025-09-16", "2026-01-31")).isEmpty();
        assertThat(report("2025-09-16", "2026-02-01")).contains("2 quarterly updates");
    }

    @Test
    void shouldOnlyWarnHoweverOldTheRuntimeIs() {
        assertThat(report("2021-10-19", "2026-11-01")).startsWith("BEWARE").contains("20 quarterly updates");
    }

    @Test
    void shouldIgnoreAnUnknownOrFutureReleaseDate() {
        assertThat(report("", "2026-11-01")).isEmpty();
        assertThat(report("unknown", "2026-11-01")).isEmpty();
        assertThat(report("2027-10-19", "2026-11-01")).isEmpty();
    }

    private static String report(final String releaseDate, final String today) {
        final StringWriter printed = new StringWriter();
        final Clock clock = Clock.fixed(Instant.parse(today + "T00:00:00Z"), ZoneOffset.UTC);
        new JavaAgeCheck(releaseDate, clock).run(new Findings(new PrintWriter(printed)));
        return printed.toString();
    }
}
