package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.ClockStep;
import io.unidatum.exchange.drills.fault.DamagedFile;
import io.unidatum.exchange.drills.fault.DamagedTerm;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.fault.LowDisk;
import io.unidatum.exchange.drills.fault.PowerCut;
import io.unidatum.exchange.drills.fault.StalledDisk;
import io.unidatum.exchange.drills.fault.VolatileDisk;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** Creates disk and clock faults for the nodes. */
final class MachineFaults {
    private static final List<Duration> STEPS = List.of(
            Duration.ofSeconds(2),
            Duration.ofSeconds(-4),
            Duration.ofSeconds(12),
            Duration.ofSeconds(-60),
            Duration.ofHours(1));

    private MachineFaults() {}

    static Fault stalledDiskOfLeader(final DrillTargets targets) {
        return new StalledDisk(
                "leader", List.of(targets.leader()), targets.disks().folder());
    }

    static Fault stalledDiskOfFollower(final DrillTargets targets) {
        return new StalledDisk(
                "follower", List.of(targets.follower()), targets.disks().folder());
    }

    static Fault stalledDisks(final DrillTargets targets) {
        return new StalledDisk(
                "all three", RunningExchange.NODES, targets.disks().folder());
    }

    static Fault lowDisk(final DrillTargets targets) {
        return new LowDisk(
                targets.exchange(), List.of(targets.leader()), targets.disks().folder());
    }

    static Fault lowDisks(final DrillTargets targets) {
        return new LowDisk(
                targets.exchange(), RunningExchange.NODES, targets.disks().folder());
    }

    static Fault powerCut(final DrillTargets targets) {
        final Map<String, VolatileDisk> disks = targets.disks().volatileOf();
        return new PowerCut(
                targets.exchange(),
                "all machines with a disk",
                List.copyOf(disks.keySet()),
                new LinkedHashSet<>(disks.values()));
    }

    static Fault powerCutOfLeader(final DrillTargets targets) {
        final String node = targets.leader();
        return new PowerCut(
                targets.exchange(),
                node + " (leader)",
                List.of(node),
                List.of(targets.disks().volatileOf().get(node)));
    }

    static Fault damagedFile(final DrillTargets targets) {
        final boolean isLeader = targets.random().nextBoolean();
        final String node = isLeader ? targets.leader() : targets.follower();
        return new DamagedFile(
                targets.exchange(),
                isLeader ? "leader" : "follower",
                node,
                targets.dataOf(node),
                targets.random().nextLong());
    }

    static Fault damagedTerm(final DrillTargets targets) {
        final String node = targets.follower();
        return new DamagedTerm(targets.exchange(), node, targets.dataOf(node));
    }

    static Fault clockOfLeader(final DrillTargets targets) {
        return clock(targets, targets.leader(), "leader");
    }

    static Fault clockOfFollower(final DrillTargets targets) {
        return clock(targets, targets.follower(), "follower");
    }

    private static Fault clock(final DrillTargets targets, final String node, final String role) {
        final Duration step = STEPS.get(targets.random().nextInt(STEPS.size()));
        return new ClockStep(targets.exchange(), targets.clocks(), node, role, step);
    }
}
