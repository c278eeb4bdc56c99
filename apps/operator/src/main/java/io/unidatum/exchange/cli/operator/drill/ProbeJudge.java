package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the probes with the orders that one of the exchange's records has for their account.
 *
 * @param lost the acknowledged probes that the record lacks, or has under another order id.
 * @param doubled the probes that it has more than once.
 * @param foreign its orders that are no probes of this drill.
 */
record ProbeJudge(long acknowledged, List<String> lost, List<String> doubled, List<String> foreign) {
    /** Takes the record's order ids by client order id. */
    static ProbeJudge compare(final List<Probe> probes, final Map<String, List<Long>> recorded) {
        final Map<String, List<Long>> others = new TreeMap<>(recorded);
        final List<String> lost = new ArrayList<>();
        final List<String> doubled = new ArrayList<>();
        for (final Probe probe : probes) {
            final List<Long> ids = Objects.requireNonNullElse(others.remove(probe.clientOrderId()), List.of());
            if (probe.isAcknowledged() && !ids.contains(probe.orderId())) {
                lost.add(probe.clientOrderId() + " was acknowledged as order " + probe.orderId() + ", but is "
                        + (ids.isEmpty() ? "missing" : "recorded as " + ids));
            }
            if (ids.size() > 1) {
                doubled.add(probe.clientOrderId() + " is recorded as " + ids);
            }
        }
        final List<String> foreign = others.values().stream()
                .flatMap(List::stream)
                .map(id -> "order " + id)
                .toList();
        return new ProbeJudge(probes.stream().filter(Probe::isAcknowledged).count(), lost, doubled, foreign);
    }

    static String promise(final String record) {
        return record + " has every acknowledged probe, and no probe twice";
    }

    void judge(final String record, final Verdict verdict) {
        verdict.check(
                promise(record) + " (" + acknowledged + ")",
                Stream.concat(lost.stream(), doubled.stream()).toList());
    }
}
