package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.DeadFirstHost;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.fault.Pause;
import io.unidatum.exchange.drills.fault.RedisSentinel;
import io.unidatum.exchange.drills.fault.SilentPort;
import io.unidatum.exchange.drills.fault.StartWithout;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Lists an unresponsive host before each server's real address, and then fails the server itself. */
final class DeadHostDrill {
    /** The prefix of rejection codes that the exchange returned over the binary port. */
    private static final String BINARY = "binary ";

    private static final Duration LASTS = Duration.ofSeconds(3);

    private DeadHostDrill() {}

    static int run(final String name) throws Exception {
        try (SilentPort silent = new SilentPort()) {
            return new DrillRun(name, RunningExchange.copies(2, 1, 1))
                    .prepare(exchange -> exchange.silentGateway(silent.port()))
                    .run((session, targets) -> lose(session, targets, silent.port()));
        }
    }

    private static void lose(final DrillSession session, final DrillTargets targets, final int silentPort) {
        session.warmUp();
        final RunningExchange exchange = targets.exchange();
        final String silent = exchange.host() + ":" + silentPort;
        try (RedisSentinel sentinel =
                new RedisSentinel(exchange, exchange.dataFolder().resolveSibling("sentinel"))) {
            final List<Fault> faults = List.of(
                    new DeadFirstHost(
                            exchange,
                            List.of("ledger", "gateway"),
                            Map.of("POSTGRES_HOST", silent + "," + exchange.host())),
                    targets.kill("behind a dead host", "postgres"),
                    new DeadFirstHost(
                            exchange,
                            List.of("market-data"),
                            Map.of("REDIS_SENTINELS", silent + "," + sentinel.address())),
                    targets.kill("behind a dead Sentinel", "redis"),
                    new StartWithout(
                            exchange, RunningExchange.NODES.get(0), List.of("gateway", "ledger", "market-data")),
                    new Pause(exchange, "it does not answer", "decoin-devnet"));
            for (final Fault fault : faults) {
                session.awaitFullLoad();
                session.inject(fault, LASTS);
            }
        }
        session.verdict()
                .check(
                        "clients of the binary port find the gateway behind one that does not answer",
                        session.load().counts().rejects().keySet().stream().anyMatch(code -> code.startsWith(BINARY)),
                        "none of them was answered");
    }
}
