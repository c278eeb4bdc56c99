package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.monitor.MetricsPage.Sample;
import io.unidatum.exchange.cli.operator.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Summarises the health of the exchange. The report is cached briefly, so the load does not grow with the number of
 * viewers. It is also refreshed on a timer, because alert durations and lags need regular samples. Thread safe.
 */
final class Overview implements AutoCloseable {
    private static final long REFRESH_INTERVAL_S = 10;
    private static final long CACHE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final double MIB = 1024 * 1024;
    private static final Pattern STATE = Pattern.compile("state=\"(\\w+)\"");

    private final List<MonitoredProcess> processes;
    private final Alarms alarms;
    private final LagClock lags = new LagClock();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private StatusSample last;
    private Map<String, Object> report;

    Overview(final List<MonitoredProcess> processes, final Alarms alarms) {
        this.processes = processes;
        this.alarms = alarms;
        timer.scheduleWithFixedDelay(this::report, REFRESH_INTERVAL_S, REFRESH_INTERVAL_S, TimeUnit.SECONDS);
    }

    /**
     * A stage of the order and settlement pipeline.
     *
     * @param lag null unless the stage reads the journal.
     * @param impaired the stage's processes that are not up, although the stage may still work.
     */
    private record Stage(String name, boolean well, String detail, Long lag, List<Impairment> impaired) {
        Stage(final String name, final boolean well, final String detail) {
            this(name, well, detail, null, List.of());
        }
    }

    private record Impairment(String name, String status) {}

    synchronized Map<String, Object> report() {
        if (last == null || System.nanoTime() - last.timeNs() > CACHE_NS) {
            final StatusSample now = StatusSample.at(processes);
            report = report(last == null ? now : last, now);
            last = now;
        }
        return report;
    }

    private Map<String, Object> report(final StatusSample earlier, final StatusSample now) {
        final Map<String, Object> response = now.report(earlier);
        if (!Double.isNaN(now.sequence())) {
            lags.note((long) now.sequence(), now.timeNs());
        }
        response.put(
                "lags", now.facts().stream().map(facts -> lagMs(facts, now)).toList());
        response.put(
                "conditions", now.facts().stream().map(ProcessCondition::of).toList());
        response.put("stages", stages(now));
        response.put("alarms", alarms.evaluate(now));
        return response;
    }

    /** Returns the lag of a process, or null if it is a standby or reports no sequence. */
    private Long lagMs(final StatusSample.Facts facts, final StatusSample now) {
        if (Double.isNaN(facts.sequence()) || facts.health().summary().role().equalsIgnoreCase("standby")) {
            return null;
        }
        final long reportedLagMs = (long) facts.metrics().sum("exchange_ledger_lag_ms");
        return Math.max(reportedLagMs, lags.lagMs((long) facts.sequence(), now.timeNs()));
    }

    private Long lagMs(final MonitoredProcess.Kind kind, final StatusSample now) {
        return now.facts().stream()
                .filter(facts -> facts.watched().kind() == kind)
                .map(facts -> lagMs(facts, now))
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(null);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** Returns the stages in pipeline order, from order entry to reconciliation. */
    private List<Stage> stages(final StatusSample now) {
        final List<Stage> stages = new ArrayList<>();
        final long open = count(now, facts -> facts.metrics().sum("exchange_gateway_accepting_orders") == 1);
        final long gateways = count(now, facts -> facts.watched().kind() == MonitoredProcess.Kind.GATEWAY);
        stages.add(new Stage(
                "Gateways",
                open > 0,
                open + " of " + gateways + (open == 1 ? " accepts orders" : " accept orders"),
                lagMs(MonitoredProcess.Kind.GATEWAY, now),
                impaired(MonitoredProcess.Kind.GATEWAY, now)));
        final StatusSample.Facts leader = now.facts().stream()
                .filter(facts -> facts.health().node().isLeader())
                .findFirst()
                .orElse(null);
        final boolean suspended = now.max("exchange_node_order_entry_suspended") == 1;
        stages.add(new Stage(
                "Cluster",
                leader != null && !suspended,
                leader == null
                        ? "no leader"
                        : leader.watched().name() + " leads, term "
                                + leader.health().node().consensus().term()
                                + (suspended ? "; the disks are full, so new orders are refused" : ""),
                null,
                impaired(MonitoredProcess.Kind.NODE, now)));
        final double journal = now.max("exchange_node_journal_lag_bytes");
        stages.add(new Stage(
                "Event journal",
                journal < 16 * MIB,
                "event " + StatusSample.number(now.sequence(), 0) + ", " + StatusSample.number(journal / 1024, 0)
                        + " KiB not recorded yet"));
        if (count(now, facts -> facts.watched().kind() == MonitoredProcess.Kind.MARKET_DATA) > 0) {
            stages.add(marketData(now));
        }
        final double postgres = now.max("exchange_ledger_postgres_up");
        stages.add(new Stage(
                "Ledger",
                postgres == 1,
                Double.isNaN(postgres) ? "not running" : "PostgreSQL is " + (postgres == 1 ? "up" : "down"),
                lagMs(MonitoredProcess.Kind.LEDGER, now),
                impaired(MonitoredProcess.Kind.LEDGER, now)));
        if (!isWithoutDecoin(now)) {
            stages.add(settlement(now));
        }

        final double differences = now.max("exchange_reconciliation_differences");
        final double ageS = now.max("exchange_reconciliation_age_seconds");
        stages.add(new Stage(
                "Reconciliation",
                now.max("exchange_reconciliation_clean") == 1,
                Double.isNaN(differences)
                        ? "no result"
                        : counted(differences, "difference") + ", " + StatusSample.number(ageS, 0) + " s ago"));
        return stages;
    }

    private Stage marketData(final StatusSample now) {
        final boolean publishes = now.max("exchange_market_data_up") == 1;
        return new Stage(
                "Market data",
                publishes,
                publishes ? "is published" : "is not published",
                lagMs(MonitoredProcess.Kind.MARKET_DATA, now),
                impaired(MonitoredProcess.Kind.MARKET_DATA, now));
    }

    /** The gateways know it from the ledger adapters. While those are silent, settlement counts as a stage. */
    private static boolean isWithoutDecoin(final StatusSample now) {
        final List<HealthStatus> reported = now.facts().stream()
                .flatMap(facts -> facts.health().components().stream())
                .map(components -> components.condition("decoin").status())
                .toList();
        return !reported.isEmpty() && reported.stream().allMatch(HealthStatus.NOT_CONFIGURED::equals);
    }

    private static Stage settlement(final StatusSample now) {
        final String state = state(now, "exchange_settlement_state");
        final double pending = now.max("exchange_settlement_pending_transfers");
        final double waiting = now.max("exchange_settlement_withdrawals_waiting");
        return new Stage(
                "Settlement",
                state.equals("running"),
                Double.isNaN(pending)
                        ? state
                        : state + ", " + counted(pending, "transfer") + " pending, " + counted(waiting, "withdrawal")
                                + " waiting");
    }

    private static List<Impairment> impaired(final MonitoredProcess.Kind kind, final StatusSample now) {
        return now.facts().stream()
                .filter(facts -> facts.watched().kind() == kind)
                .map(facts -> new Impairment(
                        facts.watched().name(), ProcessCondition.of(facts).status()))
                .filter(process -> !process.status().equals(ProcessCondition.UP))
                .toList();
    }

    private static String counted(final double count, final String noun) {
        return StatusSample.number(count, 0) + " " + noun + (count == 1 ? "" : "s");
    }

    private static long count(final StatusSample now, final Predicate<StatusSample.Facts> which) {
        return now.facts().stream().filter(which).count();
    }

    /** Returns the metric's current {@code state} label, preferring a running instance to a standby. */
    private static String state(final StatusSample now, final String metric) {
        String found = "not running";
        for (final StatusSample.Facts facts : now.facts()) {
            for (final Sample sample : facts.metrics().samples(metric)) {
                final Matcher matcher = STATE.matcher(sample.labels());
                if (sample.value() == 1 && matcher.find() && !found.equals("running")) {
                    found = matcher.group(1).toLowerCase(Locale.ROOT);
                }
            }
        }
        return found;
    }
}
