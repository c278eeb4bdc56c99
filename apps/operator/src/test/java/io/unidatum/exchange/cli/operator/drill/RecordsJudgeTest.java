package io.unidatum.exchange.cli.operator.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.admin.cluster.NodeStateHashes;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecordsJudgeTest {
    private static final List<Probe> PROBES = List.of(probe("a", 1), probe("b", 2), probe("in-doubt", 0));

    private final Verdict verdict = new Verdict();

    @Test
    void shouldAllowAnUnacknowledgedProbeOnceOrNever() {
        judge(Map.of("a", List.of(1L), "b", List.of(2L)));
        judge(Map.of("a", List.of(1L), "b", List.of(2L), "in-doubt", List.of(3L)));

        assertThat(verdict.outcome()).isEqualTo(DrillOutcome.PASSED);
        assertThat(verdict.lost()).hasValue(0);
    }

    @Test
    void shouldFindLostDoubledAndForeignOrders() {
        judge(Map.of("b", List.of(7L), "in-doubt", List.of(3L, 4L), "", List.of(9L)));

        assertThat(verdict.problems())
                .containsExactly(
                        "a was acknowledged as order 1, but is missing",
                        "b was acknowledged as order 2, but is recorded as [7]",
                        "in-doubt is recorded as [3, 4]",
                        "order 9");
        assertThat(verdict.lost()).hasValue(2);
        assertThat(verdict.doubled()).hasValue(1);
    }

    @Test
    void shouldPassHashesOnlyIfEveryNodeHasTheSame() {
        assertThat(hashes(Map.of(0, "aa", 1, "aa", 2, "aa"))).isEqualTo(DrillOutcome.PASSED);
        assertThat(hashes(Map.of(0, "aa", 2, "aa"))).isEqualTo(DrillOutcome.UNKNOWN);
        assertThat(hashes(Map.of(0, "aa", 2, "bb"))).isEqualTo(DrillOutcome.FAILED);
    }

    private void judge(final Map<String, List<Long>> journal) {
        RecordsJudge.judgeJournal(ProbeJudge.compare(PROBES, journal), verdict);
    }

    private static DrillOutcome hashes(final Map<Integer, String> byNode) {
        final Verdict own = new Verdict();
        RecordsJudge.judgeHashes(new NodeStateHashes(new TreeMap<>(byNode), 7, false), 3, own);
        return own.outcome();
    }

    private static Probe probe(final String name, final long orderId) {
        return new Probe(name, Instant.EPOCH, orderId);
    }
}
