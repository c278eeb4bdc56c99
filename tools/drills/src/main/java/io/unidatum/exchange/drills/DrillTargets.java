package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.NodeNetwork;
import io.unidatum.exchange.drills.fault.SlowDisks;
import io.unidatum.exchange.drills.fault.SteppedClocks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * The exchange and the facilities into which faults are injected.
 *
 * @param network the nodes' private network, or null.
 * @param disks the nodes' dedicated disks, or null.
 * @param clocks the nodes' adjustable clocks, or null.
 * @param slowDisks the nodes' adjustable write delays, or null.
 */
record DrillTargets(
        RunningExchange exchange,
        NodeNetwork network,
        Disks disks,
        SteppedClocks clocks,
        SlowDisks slowDisks,
        long seed,
        Random random) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The name of the leader's process. */
    String leader() {
        return exchange.cluster().leader(TIMEOUT);
    }

    /** Returns the process name of a random follower. */
    String follower() {
        final List<String> followers = exchange.cluster().followers(TIMEOUT);
        return followers.get(random.nextInt(followers.size()));
    }

    Kill kill(final String role, final String... victims) {
        return new Kill(exchange, role, List.of(victims));
    }

    Kill killAll() {
        return new Kill(exchange, "all three", RunningExchange.NODES);
    }

    /** The folder that a node writes to. */
    Path dataOf(final String node) {
        return disks == null ? exchange.dataFolder().resolve(node) : disks.dataOf(node);
    }

    /** Returns the process name of a random instance; {@code setting} names the setting for the instance count. */
    String anyCopy(final String name, final String setting) {
        final int copy = random.nextInt(exchange.copies(setting));
        return copy == 0 ? name : name + "-" + copy;
    }
}
