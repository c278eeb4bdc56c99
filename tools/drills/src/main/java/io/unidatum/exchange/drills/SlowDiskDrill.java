package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Cluster;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Both;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.fault.SlowDisk;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Slows the flushes of real nodes. Each check runs while the disks are still slow, because healing them would end a
 * livelock too.
 */
final class SlowDiskDrill {
    static final int ROUNDS = 3;

    /** Longer than the default election timeout. */
    private static final Duration SLOW_FLUSH = Duration.ofMillis(160);

    private static final Duration VERY_SLOW_FLUSH = Duration.ofMillis(500);
    private static final Duration LASTS = Duration.ofSeconds(10);

    private final DrillSession session;
    private final DrillTargets targets;

    private SlowDiskDrill(final DrillSession session, final DrillTargets targets) {
        this.session = session;
        this.targets = targets;
    }

    static int run(final String name) throws Exception {
        final long rounds = DrillSettings.number("DRILLS", ROUNDS, 1);
        final DrillRun run = new DrillRun(name, Map.of());
        run.injectors().need(FaultInjectors.Part.SLOW_DISKS);
        return run.run((session, targets) -> {
            session.warmUp();
            final SlowDiskDrill drill = new SlowDiskDrill(session, targets);
            for (int i = 0; i < rounds; i++) {
                drill.killLeaderBesideSlowFollower();
                drill.slowLeader();
                drill.slowAll();
            }
        });
    }

    /** Every vote and every commit needs the slow follower. */
    private void killLeaderBesideSlowFollower() {
        session.awaitFullLoad();
        final Fault fault =
                new Both(slow(List.of(targets.follower()), SLOW_FLUSH), targets.kill("leader", targets.leader()));
        inject(fault, verdict -> {
            final boolean hasLeader = targets.exchange().cluster().leaderNow().isPresent();
            verdict.check("a leader is elected beside a slow disk", hasLeader, "no node leads");
        });
    }

    private void slowLeader() {
        session.awaitFullLoad();
        final String leader = targets.leader();
        inject(slow(List.of(leader), VERY_SLOW_FLUSH), verdict -> {
            final boolean hasHandedOver = !targets.leader().equals(leader);
            verdict.check("a leader with a slow disk hands over", hasHandedOver, leader + " still leads");
        });
    }

    /** One hand-over is tolerated, because the leader may notice its own disk before it learns of the others. */
    private void slowAll() {
        session.awaitFullLoad();
        final Cluster cluster = targets.exchange().cluster();
        final long before = cluster.elections();
        inject(slow(RunningExchange.NODES, VERY_SLOW_FLUSH), verdict -> {
            final long elections = cluster.elections() - before;
            verdict.check(
                    "leadership does not flap while all disks are slow",
                    elections <= RunningExchange.NODES.size(),
                    "the nodes counted " + elections + " elections in all");
        });
    }

    private Fault slow(final List<String> nodes, final Duration eachFlush) {
        return SlowDisk.flushing(targets.slowDisks(), nodes, eachFlush);
    }

    /** Injects a fault, and heals it only after the check has run and new orders have been acknowledged. */
    private void inject(final Fault fault, final Consumer<Verdict> check) {
        session.inject(new Checked(fault, check.andThen(verdict -> session.awaitOrders())), LASTS);
    }

    private record Checked(Fault fault, Consumer<Verdict> whileActive) implements Fault {
        @Override
        public String description() {
            return fault.description();
        }

        @Override
        public void begin() {
            fault.begin();
        }

        @Override
        public void check(final Verdict verdict) {
            whileActive.accept(verdict);
        }

        @Override
        public void heal() {
            fault.heal();
        }
    }
}
