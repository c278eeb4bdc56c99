package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that every alert has a runbook entry of the same name, and concerns a single exchange. */
class RunbookTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z][A-Za-z]+)`(?: \\*)? \\|");

    @Test
    void shouldExplainEachAlarmAndNoOther() throws IOException {
        final String runbook = Files.readString(Path.of("../../docs/operators/runbook.md"));

        final List<String> explained =
                ROW.matcher(runbook).results().map(row -> row.group(1)).toList();

        assertThat(explained).containsExactlyInAnyOrderElementsOf(ObservedMetrics.alarms());
    }

    @Test
    void shouldNeverAggregateAcrossExchanges() throws IOException {
        for (final String file : List.of("alerts", "recording")) {
            assertThat(ObservedMetrics.rules(file))
                    .allSatisfy(rule -> assertThat(rule.path("expr").asText())
                            .doesNotContainPattern("\\b(sum|min|max|avg|count|group) ?\\(")
                            .doesNotContainPattern("\\b(by|on) ?\\((?!exchange\\b|\\) vector)"));
        }
    }
}
