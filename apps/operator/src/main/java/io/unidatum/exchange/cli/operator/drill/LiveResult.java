package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.runtime.verdict.Acknowledgements;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a live drill has found.
 *
 * @param faultBegan when the fault was asked for; null if the drill ended before that.
 * @param gap the longest gap in service, relative to {@code faultBegan}; null if it is unknown.
 */
record LiveResult(
        Verdict verdict,
        long account,
        ProbeMarket market,
        List<Probe> probes,
        Instant faultBegan,
        Acknowledgements.Gap gap) {
    long acknowledged() {
        return probes.stream().filter(Probe::isAcknowledged).count();
    }

    OptionalLong gapMs() {
        return gap == null ? OptionalLong.empty() : OptionalLong.of(gap.ms());
    }
}
