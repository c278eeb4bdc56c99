package io.unidatum.exchange.drills.alarm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs alert cases and tracks the alert states in Prometheus. Not thread safe. */
public final class AlarmWatch {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final Duration QUIET = Duration.ofSeconds(60);
    private static final Duration DETECTION_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration RESOLVE_TIMEOUT = Duration.ofMinutes(4);

    private static final Duration HEALTHY = Duration.ofMinutes(2);

    private final PrometheusServer prometheus;
    private final AlarmTestExchange target;
    private final Duration fires;
    private final Duration lingers;
    private final Consumer<String> log;
    private final Map<String, AlertObservation> observations = new TreeMap<>();
    private final List<AlertObservation> watched = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    public AlarmWatch(
            final PrometheusServer prometheus,
            final AlarmTestExchange target,
            final int factor,
            final Consumer<String> log) {
        this.prometheus = prometheus;
        this.target = target;
        fires = DETECTION_TIMEOUT.plus(AlarmRules.longestWait(factor));
        lingers = RESOLVE_TIMEOUT.plus(AlarmRules.longestWindow(factor));
        this.log = log;
    }

    /** Returns the observations by alert name. */
    public Map<String, AlertObservation> observations() {
        return observations;
    }

    /** Returns descriptions of other problems, such as failed steps. */
    public List<String> problems() {
        return problems;
    }

    /** Injects a case's fault and performs all its runbook steps. */
    public void run(final AlarmCase chosen) {
        if (!await(QUIET, alerts -> chosen.alarms().stream()
                .allMatch(alarm -> "inactive".equals(alerts.getOrDefault(alarm, "inactive"))))) {
            problems.add("one of " + chosen.alarms() + " was there before its fault");
        }
        final List<AlertObservation> current = new ArrayList<>();
        for (final AlarmCase.Act act : chosen.acts()) {
            log.accept((current.isEmpty() ? "" : "runbook: ") + act.text());
            final long nowNs = System.nanoTime();
            current.forEach(observation -> observation.follow(act.text(), nowNs));
            execute(act);
            final List<AlertObservation> expected = act.fires().stream()
                    .map(alarm -> new AlertObservation(alarm, System.nanoTime()))
                    .toList();
            expected.forEach(observation -> observations.put(observation.alarm(), observation));
            current.addAll(expected);
            watched.addAll(expected);
            await(fires, alerts -> expected.stream().allMatch(AlertObservation::hasFired));
            expected.forEach(observation ->
                    log.accept(observation.alarm() + (observation.hasFired() ? " fires" : " DOES NOT FIRE")));
        }
        watched.removeIf(observation -> !observation.hasFired());
        await(RESOLVE_TIMEOUT, alerts -> current.stream()
                .filter(observation -> chosen.passing().contains(observation.alarm()))
                .noneMatch(AlertObservation::isFiring));
        watched.removeIf(observation -> chosen.passing().contains(observation.alarm()));
        current.forEach(observation -> log.accept(observation.alarm() + " " + observation));
        recover(chosen);
    }

    /** Waits for the lingering alerts to resolve. */
    public void finish() {
        await(lingers, alerts -> watched.stream().noneMatch(AlertObservation::isFiring));
    }

    private void execute(final AlarmCase.Act act) {
        try {
            act.action().on(target);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        } catch (final Exception ex) {
            log.accept("PROBLEM: " + ex.getMessage());
            problems.add("'" + act.text() + "': " + ex.getMessage());
        }
    }

    /** Heals any faults that the runbook steps left active, so that they do not affect the next case. */
    private void recover(final AlarmCase chosen) {
        try {
            target.heal();
        } catch (final RuntimeException ex) {
            problems.add(chosen.alarms() + " cannot be healed: " + ex.getMessage());
        }
        if (!await(HEALTHY, alerts -> "healthy"
                .equals(target.exchange().health().path("status").asText()))) {
            problems.add("the exchange is not healthy after the steps for " + chosen.alarms() + ": "
                    + target.exchange().health());
        }
    }

    private boolean await(final Duration atMost, final Predicate<Map<String, String>> condition) {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < atMost.toNanos()) {
            final Map<String, String> alerts = prometheus.alerts();
            if (!alerts.isEmpty()) {
                update(watched, alerts);
                if (condition.test(alerts)) {
                    return true;
                }
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return false;
    }

    private static void update(final Collection<AlertObservation> observations, final Map<String, String> alerts) {
        final long nowNs = System.nanoTime();
        observations.forEach(
                observation -> observation.update("firing".equals(alerts.get(observation.alarm())), nowNs));
    }
}
