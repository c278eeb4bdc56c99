package io.unidatum.exchange.cli.monitor;

import io.unidatum.exchange.cli.running.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * All processes at one moment.
 *
 * @param timeNs when they were asked, of {@link System#nanoTime()}.
 * @param facts what each said, in the order in which they are shown.
 */
public record StatusSample(long timeNs, List<Facts> facts) {
    private static final String LATENCY = "exchange_gateway_request_seconds";
    private static final double NS_PER_S = 1e9;
    private static final double MS_PER_S = 1_000;
    private static final double MIB = 1024 * 1024;
    private static final String UNKNOWN = "–";

    /**
     * What a process said.
     *
     * @param health its health; without a code if it did not answer.
     * @param metrics its metrics, without samples if it did not answer.
     */
    public record Facts(MonitoredProcess watched, Health.Answer health, MetricsPage metrics) {
        /** The sequence of the last event that the process knows of; NaN if it names none. */
        public double sequence() {
            return metrics.sum("exchange_" + watched.kind().prefix() + "_sequence");
        }
    }

    /** The highest sequence of any node; NaN if no node answers. */
    public double sequence() {
        return greatest("exchange_node_sequence");
    }

    /** Asks every process now. */
    public static StatusSample at(final List<MonitoredProcess> processes) {
        final List<Facts> facts = processes.parallelStream()
                .map(process -> new Facts(
                        process, Health.of(process.endpoint()), new MetricsPage(Health.metrics(process.endpoint()))))
                .toList();
        return new StatusSample(System.nanoTime(), facts);
    }

    /** Rates since an earlier look, and a row for each process, as people are shown them. */
    public Map<String, Object> report(final StatusSample earlier) {
        final Map<String, Object> report = new LinkedHashMap<>();
        report.put("orders", number(rate(earlier, "exchange_node_orders_total"), 1));
        report.put("trades", number(rate(earlier, "exchange_node_trades_total"), 1));
        report.put("median", number(latency(earlier, 0.5) * MS_PER_S, 2));
        report.put("slowest", number(latency(earlier, 0.99) * MS_PER_S, 2));
        report.put("processes", facts.stream().map(this::row).toList());
        return report;
    }

    private Map<String, Object> row(final Facts process) {
        final Map<String, Object> row = new LinkedHashMap<>();
        final String role = process.health().text("role").toLowerCase(Locale.ROOT);
        // A standby follows the journal in the active one's steps only when it takes over.
        final boolean follows = !role.equals("standby");
        row.put("name", process.watched().name());
        row.put(
                "status",
                process.health().code() == 0
                        ? "no answer"
                        : process.health().text("status").toUpperCase(Locale.ROOT));
        row.put("role", role);
        row.put("sequence", follows ? number(process.sequence(), 0) : UNKNOWN);
        row.put("behind", follows ? number(Math.max(0, sequence() - process.sequence()), 0) : UNKNOWN);
        row.put("memory", number(process.metrics().sum("jvm_memory_used_bytes") / MIB, 0));
        row.put("cpu", number(process.metrics().sum("process_cpu_usage") * 100, 0));
        row.put("elections", number(process.metrics().sum("exchange_node_elections_total"), 0));
        final double disk = process.metrics().sum("exchange_node_disk_used_bytes");
        row.put(
                "disk",
                Double.isNaN(disk)
                        ? null
                        : number(disk / MIB, 0) + " of "
                                + number(process.metrics().sum("exchange_node_disk_limit_bytes") / MIB, 0));
        return row;
    }

    /** A number for people; a dash if it is not known. */
    public static String number(final double value, final int decimals) {
        return Double.isNaN(value) ? UNKNOWN : String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /** How much a counter rises per second on the node where it rose most; NaN if none has it. */
    public double rate(final StatusSample earlier, final String name) {
        double most = Double.NaN;
        for (int i = 0; i < facts.size(); i++) {
            final double rise = facts.get(i).metrics().sum(name)
                    - earlier.facts().get(i).metrics().sum(name);
            // A node that was started again counts from 0.
            if (rise >= 0 && !(rise <= most)) {
                most = rise;
            }
        }
        return most / ((timeNs - earlier.timeNs()) / NS_PER_S);
    }

    /**
     * Latency of orders, cancels and the like, at the gateways.
     *
     * @param share of requests that were quicker, from 0 to 1.
     * @return upper bound in seconds; NaN if there were no requests.
     */
    public double latency(final StatusSample earlier, final double share) {
        final Map<Double, Double> buckets = new TreeMap<>(writes());
        earlier.writes().forEach((bound, count) -> buckets.merge(bound, -count, Double::sum));
        final double all = buckets.values().stream().reduce(0.0, Math::max);
        for (final Map.Entry<Double, Double> bucket : buckets.entrySet()) {
            if (all > 0 && bucket.getValue() >= all * share) {
                return bucket.getKey();
            }
        }
        return Double.NaN;
    }

    private Map<Double, Double> writes() {
        final Map<Double, Double> buckets = new LinkedHashMap<>();
        facts.forEach(fact ->
                fact.metrics().writes(LATENCY).forEach((bound, count) -> buckets.merge(bound, count, Double::sum)));
        return buckets;
    }

    /** The greatest value of a metric at any process; NaN if none has it. */
    public double greatest(final String name) {
        return facts.stream()
                .mapToDouble(fact -> fact.metrics().sum(name))
                .filter(value -> !Double.isNaN(value))
                .max()
                .orElse(Double.NaN);
    }
}
