package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.FaultDrill.FaultSource;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Both;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.fault.FlappingLink;
import io.unidatum.exchange.drills.fault.Partition;
import io.unidatum.exchange.drills.fault.Pause;
import io.unidatum.exchange.drills.fault.SlowLink;
import io.unidatum.exchange.drills.fault.StartWithout;
import io.unidatum.exchange.drills.fault.Stop;
import io.unidatum.exchange.drills.fault.Wipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Injects random faults of all kinds for a given time, sometimes two at once. */
final class NemesisDrill {
    static final long MINUTES = 30;
    private static final List<String> OTHERS = List.of("postgres", "redis", "decoin-devnet");

    private NemesisDrill() {}

    static int run(final String name) throws Exception {
        final long minutes = DrillSettings.number("MINUTES", MINUTES, 1);
        final DrillRun run = new DrillRun(name, RunningExchange.copies(2, 2, 2));
        run.injectors().useIfAvailable(FaultInjectors.Part.NETWORK);
        run.injectors().useIfAvailable(FaultInjectors.Part.DISK_IMAGES);
        run.injectors().useIfAvailable(FaultInjectors.Part.POWER);
        run.injectors().useIfAvailable(FaultInjectors.Part.CLOCKS);
        return run.run((session, targets) -> {
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < Duration.ofMinutes(minutes).toNanos()) {
                session.quiet(Duration.ofMillis(targets.random().nextInt(3_000)));
                session.inject(
                        next(targets), Duration.ofMillis(500 + targets.random().nextInt(12_000)));
            }
        });
    }

    private static Fault next(final DrillTargets targets) {
        final int draw = targets.random().nextInt(12);
        if (draw < 5) {
            return ofNode(targets);
        }
        if (draw < 8) {
            return ofMachine(targets);
        }
        return draw < 10 ? ofEdge(targets) : new Both(ofNode(targets), ofEdge(targets));
    }

    private static Fault ofMachine(final DrillTargets targets) {
        final List<FaultSource> kinds = new ArrayList<>();
        if (targets.disks() != null) {
            kinds.add(MachineFaults::stalledDiskOfLeader);
            kinds.add(MachineFaults::stalledDiskOfFollower);
            kinds.add(MachineFaults::stalledDisks);
            kinds.add(MachineFaults::lowDisk);
            kinds.add(MachineFaults::lowDisks);
        }
        if (targets.disks() != null && !targets.disks().volatileOf().isEmpty()) {
            kinds.add(MachineFaults::powerCut);
            kinds.add(MachineFaults::powerCutOfLeader);
        }
        kinds.add(MachineFaults::damagedFile);
        if (targets.clocks() != null) {
            kinds.add(MachineFaults::clockOfLeader);
            kinds.add(MachineFaults::clockOfFollower);
        }
        kinds.add(where -> new StartWithout(where.exchange(), where.leader(), List.of("gateway")));
        return kinds.get(targets.random().nextInt(kinds.size())).next(targets);
    }

    private static Fault ofNode(final DrillTargets targets) {
        final RunningExchange exchange = targets.exchange();
        final Random random = targets.random();
        final boolean isLeader = random.nextBoolean();
        final String node = isLeader ? targets.leader() : targets.follower();
        final String role = isLeader ? "leader" : "follower";
        return switch (random.nextInt(targets.network() == null ? 6 : 10)) {
            case 0, 1 -> targets.kill(role, node);
            case 2 -> new Stop(exchange, role, node);
            case 3 -> new Pause(exchange, role, node);
            case 4 -> targets.killAll();
            case 5 -> new Wipe(exchange, role, node, targets.dataOf(node));
            case 6 -> new SlowLink(targets.network(), node, role);
            case 7 -> new FlappingLink(targets.network(), node, role, random.nextLong());
            default -> {
                final Partition.Lost[] lost = Partition.Lost.values();
                yield new Partition(exchange, targets.network(), node, isLeader, lost[random.nextInt(lost.length)]);
            }
        };
    }

    private static Fault ofEdge(final DrillTargets targets) {
        final RunningExchange exchange = targets.exchange();
        final String part =
                switch (targets.random().nextInt(6)) {
                    case 0, 1 -> targets.anyCopy("gateway", "GATEWAYS");
                    case 2 -> targets.anyCopy("market-data", "MARKET_DATA_PUBLISHERS");
                    case 3, 4 -> targets.anyCopy("ledger", "LEDGERS");
                    default -> OTHERS.get(targets.random().nextInt(OTHERS.size()));
                };
        return targets.random().nextInt(3) == 0 && !OTHERS.contains(part)
                ? new Pause(exchange, "one of its kind", part)
                : targets.kill("one of its kind", part);
    }
}
