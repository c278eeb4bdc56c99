package io.unidatum.exchange.drills.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmCasesTest {
    @Test
    void shouldCauseEachAlarmOnce() {
        assertThat(AlarmCases.all()).flatMap(AlarmCase::alarms).containsExactlyInAnyOrderElementsOf(AlarmRules.names());
    }

    /** Keeps the drill's steps consistent with the runbook. */
    @Test
    void shouldQuoteTheRunbookExactly() throws IOException {
        final StringBuilder pages = new StringBuilder();
        for (final String page : List.of("runbook", "settlement", "networks")) {
            pages.append(Files.readString(Path.of("../../docs/operators/" + page + ".md"))
                    .replaceAll("\\s+", " "));
        }

        assertThat(AlarmCases.all()).allSatisfy(one -> assertThat(one.words()).isNotEmpty());
        assertThat(AlarmCases.all()).flatMap(AlarmCase::words).allSatisfy(words -> assertThat(pages)
                .contains(words));
    }
}
