package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.alarm.AlarmCase;
import io.unidatum.exchange.drills.alarm.AlarmCases;
import io.unidatum.exchange.drills.alarm.AlarmRules;
import io.unidatum.exchange.drills.alarm.AlarmTestExchange;
import io.unidatum.exchange.drills.alarm.AlarmWatch;
import io.unidatum.exchange.drills.alarm.AlertObservation;
import io.unidatum.exchange.drills.alarm.PrometheusServer;
import io.unidatum.exchange.drills.exchange.Ports;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.drills.load.RacingLoad;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks against a real Prometheus that each alert fires on its cause and resolves when the runbook is followed. */
final class AlarmsDrill {
    static final int FACTOR = 10;
    private static final int ACCOUNTS = 20;
    private static final int REQUESTS_PER_SECOND = 30;
    private static final String BACKUPS = "BACKUP_STATUS_PORT";
    /** Shortened intervals in seconds. The alert thresholds that depend on these settings are adjusted to match. */
    private static final Map<String, Integer> INTERVALS = Map.of("SNAPSHOT_INTERVAL_S", 30, "BACKUP_INTERVAL_S", 15);

    private AlarmsDrill() {}

    static int run(final String name) throws Exception {
        final Optional<String> unavailableReason = PrometheusServer.unavailableReason();
        if (unavailableReason.isPresent()) {
            System.out.println("skipped: " + unavailableReason.get());
            return DrillRun.SKIPPED;
        }
        final List<List<AlarmCase>> groups = chosen();
        final int factor = Math.toIntExact(DrillSettings.number("FACTOR", FACTOR, 1));
        final DrillRun run = new DrillRun(name, exchangeSettings());
        groups.stream()
                .flatMap(List::stream)
                .flatMap(one -> one.needs().stream())
                .forEach(need -> useIfAvailable(run.injectors(), need));
        return run.play((targets, folder, console) -> watch(groups, factor, targets, folder, console));
    }

    private static DrillOutcome watch(
            final List<List<AlarmCase>> groups,
            final int factor,
            final DrillTargets targets,
            final Path folder,
            final DrillConsole console)
            throws IOException {
        final RunningExchange exchange = targets.exchange();
        try (PrometheusServer prometheus = new PrometheusServer(
                        exchange, folder.resolve("prometheus"), factor, INTERVALS, targets(exchange));
                AlarmTestExchange target = new AlarmTestExchange(
                        exchange,
                        prometheus,
                        targets.disks() == null ? null : targets.disks().folder(),
                        targets.clocks(),
                        targets.slowDisks(),
                        text -> console.line("  " + text));
                RacingLoad load = new RacingLoad(
                        exchange,
                        LoadSettings.of("a", ACCOUNTS, REQUESTS_PER_SECOND, targets.seed()),
                        folder.resolve("history.jsonl"))) {
            load.start();
            return watch(groups, new AlarmWatch(prometheus, target, factor, console::line), target, console);
        }
    }

    private static List<List<AlarmCase>> chosen() {
        final String given = System.getenv("ALARMS");
        if (given == null || given.isBlank()) {
            return AlarmCases.groups();
        }
        final List<String> names = List.of(given.strip().split("\\s*,\\s*"));
        for (final String name : names) {
            if (!AlarmRules.names().contains(name)) {
                throw new IllegalArgumentException("there is no alert " + name);
            }
        }
        return AlarmCases.groups().stream()
                .map(group -> group.stream()
                        .filter(one -> !Collections.disjoint(one.alarms(), names))
                        .toList())
                .toList();
    }

    private static void useIfAvailable(final FaultInjectors injectors, final AlarmTestExchange.Need need) {
        switch (need) {
            case DISKS -> injectors.useIfAvailable(FaultInjectors.Part.DISK_IMAGES);
            case CLOCKS -> injectors.useIfAvailable(FaultInjectors.Part.CLOCKS);
            case SLOW_DISKS -> injectors.useIfAvailable(FaultInjectors.Part.SLOW_DISKS);
            default -> {
                // There is nothing to set up: the other prerequisites are installed programs.
            }
        }
    }

    private static Map<String, String> exchangeSettings() {
        final Map<String, String> settings = new HashMap<>();
        INTERVALS.forEach((name, seconds) -> settings.put(name, Integer.toString(seconds)));
        settings.put("RECONCILE_INTERVAL_S", "10");
        settings.put("PROOF_INTERVAL_S", "10");
        settings.put(BACKUPS, Integer.toString(FreePorts.contiguous(1)));
        settings.put("WEBHOOKS_PORT", Integer.toString(FreePorts.contiguous(1)));
        return settings;
    }

    private static Map<String, String> targets(final RunningExchange exchange) {
        final Ports ports = exchange.ports();
        final String host = exchange.host() + ":";
        return Map.of(
                "node",
                        host + ports.nodeStatus(0) + "," + host + ports.nodeStatus(1) + "," + host
                                + ports.nodeStatus(2),
                "gateway", host + ports.rest(0),
                "market-data", host + ports.marketDataStatus(0),
                "ledger", host + ports.ledgerStatus(0),
                "accounts", host + ports.accounts());
    }

    private static DrillOutcome watch(
            final List<List<AlarmCase>> groups,
            final AlarmWatch watch,
            final AlarmTestExchange target,
            final DrillConsole console) {
        final Verdict verdict = new Verdict();
        // Prerequisites are checked first, because a server that a failed case left down would look like a missing one.
        final List<List<AlarmCase>> possible = groups.stream()
                .map(group -> possibleCases(group, target, verdict))
                .filter(group -> !group.isEmpty())
                .toList();
        possible.forEach(watch::run);
        console.line("waiting for alerts that look back over minutes");
        watch.finish();
        for (final AlertObservation observation : watch.observations().values()) {
            final String line = observation.alarm() + " " + observation;
            verdict.check(line, observation.isComplete(), line);
        }
        verdict.check("each step could be taken, and left a healthy exchange", watch.problems());
        console.figure("alarms", watch.observations().size(), "alarms");
        return console.verdict(
                verdict,
                watch.observations().size() + " of " + AlarmRules.names().size()
                        + " alerts were caused. Each fired, and ended with its runbook.");
    }

    /** Returns the cases whose prerequisites are available, and records the others as unknown. */
    private static List<AlarmCase> possibleCases(
            final List<AlarmCase> group, final AlarmTestExchange target, final Verdict verdict) {
        final List<AlarmCase> possible = new ArrayList<>();
        for (final AlarmCase one : group) {
            if (one.needs().stream().allMatch(target::has)) {
                possible.add(one);
            } else {
                verdict.unknown(String.join(", ", one.alarms()), "not caused: it needs " + one.needs());
            }
        }
        return possible;
    }
}
