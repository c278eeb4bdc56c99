package io.unidatum.exchange.gateway.ops.health;

import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.InstanceHealth;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Creates the configured probes and runs them periodically. They are spread over the interval: if all processes of a
 * small machine answered at once, orders would wait for a core.
 */
public final class HealthPolling implements AutoCloseable {
    private final Vertx vertx;
    private final RedisPing redis;
    private final HealthMonitor monitor;
    private final List<Long> timers = new ArrayList<>();

    private HealthPolling(
            final Vertx vertx, final RedisPing redis, final HealthMonitor monitor, final long intervalMs) {
        this.vertx = vertx;
        this.redis = redis;
        this.monitor = monitor;
        final List<Runnable> checks = monitor.checks();
        checks.forEach(Runnable::run);
        for (int i = 0; i < checks.size(); i++) {
            final Runnable check = checks.get(i);
            final long offsetMs = Math.max(1, intervalMs * (i + 1) / checks.size());
            timers.add(vertx.setPeriodic(offsetMs, intervalMs, id -> check.run()));
        }
    }

    /** Starts polling. {@code history} is null if no database is configured. */
    public static HealthPolling launch(
            final Vertx vertx,
            final List<MemberEndpoints> members,
            final Neighbours neighbours,
            final History history,
            final HealthMonitor.Sources sources,
            final boolean developmentMode,
            final String version) {
        final HttpHealthChecks http = new HttpHealthChecks();
        final List<Probe<NodeHealth>> nodes = members.stream()
                .map(member -> new Probe<>(
                        "node-" + member.memberId(), () -> http.node("http://" + member.status() + "/health")))
                .toList();
        final RedisPing redis = neighbours.redis == null ? null : new RedisPing(neighbours.redis);
        final HealthMonitor.Probes probes = new HealthMonitor.Probes(
                instances("market-data", neighbours.marketDataStatusUrls, http::process),
                instances("ledger", neighbours.ledgerStatusUrls, http::ledger),
                instances(
                        "accounts",
                        neighbours.accounts.stream()
                                .map(address -> "http://" + address + "/health")
                                .toList(),
                        http::process),
                history == null
                        ? Probe.notConfigured("postgres")
                        : new Probe<>("postgres", () -> history.probe()
                                .thenApply(valid -> valid
                                        ? ProbeResult.of(HealthStatus.UP)
                                        : ProbeResult.down("it does not answer"))),
                redis == null ? Probe.notConfigured("redis") : new Probe<>("redis", redis::poll));
        final HealthMonitor monitor = new HealthMonitor(sources, members, nodes, probes, developmentMode, version);
        return new HealthPolling(vertx, redis, monitor, neighbours.healthInterval.toMillis());
    }

    public HealthMonitor monitor() {
        return monitor;
    }

    @Override
    public void close() {
        timers.forEach(vertx::cancelTimer);
        if (redis != null) {
            redis.close();
        }
    }

    private static <T extends InstanceHealth> Instances<T> instances(
            final String name, final List<String> urls, final Function<String, CompletionStage<ProbeResult<T>>> check) {
        final List<Probe<T>> probes = new ArrayList<>();
        for (final String url : urls) {
            probes.add(new Probe<>(probes.isEmpty() ? name : name + "-" + probes.size(), () -> check.apply(url)));
        }
        return new Instances<>(probes.isEmpty() ? List.of(Probe.notConfigured(name)) : probes);
    }
}
