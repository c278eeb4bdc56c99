package io.unidatum.exchange.cli.operator.monitor;

import io.unidatum.exchange.cli.running.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The health and metrics of all processes at one point in time.
 *
 * @param timeNs the sampling time, from {@link System#nanoTime()}.
 * @param facts the response of each process, in display order.
 */
public record StatusSample(long timeNs, List<Facts> facts) {
    private static final String LATENCY = "exchange_gateway_request_seconds";
    private static final double NS_PER_S = 1e9;
    private static final double MS_PER_S = 1_000;
    private static final double MIB = 1024 * 1024;
    private static final String UNKNOWN = "–";

    /**
     * The health and metrics of one process.
     *
     * @param health its health, with status code 0 if it did not respond.
     * @param metrics its metrics, which are empty if it did not respond.
     */
    public record Facts(MonitoredProcess watched, Health.Response health, MetricsPage metrics) {
        /** Returns the last journal sequence that the process has seen, or NaN if it reports none. */
        public double sequence() {
            return metrics.sum("exchange_" + watched.kind().prefix() + "_sequence");
        }
    }

    /** Returns the highest sequence of any node, or NaN if no node responds. */
    public double sequence() {
        return max("exchange_node_sequence");
    }

    /** Samples all processes in parallel. */
    public static StatusSample at(final List<MonitoredProcess> processes) {
        final List<Facts> facts = processes.parallelStream()
                .map(process -> new Facts(
                        process, Health.of(process.endpoint()), new MetricsPage(Health.metrics(process.endpoint()))))
                .toList();
        return new StatusSample(System.nanoTime(), facts);
    }

    /** Returns the rates since an earlier sample and one row per process, formatted for display. */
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
        final String role = process.health().summary().role().toLowerCase(Locale.ROOT);
        // A standby does not follow the journal until it takes over.
        final boolean follows = !role.equals("standby");
        row.put("name", process.watched().name());
        row.put(
                "status",
                process.health().code() == 0
                        ? "no answer"
                        : process.health().summary().status().toUpperCase(Locale.ROOT));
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

    /** Formats a number for display, using a dash for NaN. */
    public static String number(final double value, final int decimals) {
        return Double.isNaN(value) ? UNKNOWN : String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /** Returns the highest per-second rate of a counter among the processes, or NaN if none reports it. */
    public double rate(final StatusSample earlier, final String name) {
        double max = Double.NaN;
        for (int i = 0; i < facts.size(); i++) {
            final double rise = facts.get(i).metrics().sum(name)
                    - earlier.facts().get(i).metrics().sum(name);
            // Ignore a negative difference: a restarted node counts from 0.
            if (rise >= 0 && !(rise <= max)) {
                max = rise;
            }
        }
        return max / ((timeNs - earlier.timeNs()) / NS_PER_S);
    }

    /**
     * Returns a quantile of the gateways' latency for write requests, such as orders and cancels.
     *
     * @param share the quantile, from 0 to 1.
     * @return the upper bound of its bucket in seconds, or NaN if there were no requests.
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

    /** Returns the maximum of a metric across processes, or NaN if none reports it. */
    public double max(final String name) {
        return facts.stream()
                .mapToDouble(fact -> fact.metrics().sum(name))
                .filter(value -> !Double.isNaN(value))
                .max()
                .orElse(Double.NaN);
    }
}
