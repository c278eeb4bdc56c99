package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.FaultDrill.FaultSource;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.AdapterPause;
import io.unidatum.exchange.drills.fault.FlappingLink;
import io.unidatum.exchange.drills.fault.FullDisk;
import io.unidatum.exchange.drills.fault.GatewayCutOff;
import io.unidatum.exchange.drills.fault.GatewayPause;
import io.unidatum.exchange.drills.fault.NoMajority;
import io.unidatum.exchange.drills.fault.Partition;
import io.unidatum.exchange.drills.fault.Pause;
import io.unidatum.exchange.drills.fault.SlowLink;
import io.unidatum.exchange.drills.fault.Stop;
import io.unidatum.exchange.drills.fault.Wipe;
import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.task.TaskCatalogue;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The catalogue of drills. */
public final class FaultDrills implements TaskCatalogue {
    /** Runs the drill of the given name and returns its exit code. */
    @FunctionalInterface
    interface Run {
        int run(String name) throws Exception;
    }

    /** A pause that exceeds every failure detection timeout. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(15);

    private static final Duration SOME_TIME = Duration.ofSeconds(10);
    private static final Map<String, String> TWO_OF_EACH = RunningExchange.copies(2, 2, 2);
    private static final String SEED = "SEED    seed of the random choices; default: random";
    private static final String FOLDER = "FOLDER  keep the exchange's state there; default: a folder that is erased";
    private static final String PAYMENTS =
            "PAYMENTS  number of random deposits, and of withdrawals; default: " + ChainsParts.PAYMENTS;

    static Task drill(final String name, final String description, final Run run, final List<String> settings) {
        return new Task(name, description, settings, arguments -> {
            System.out.println("drill " + name + ": " + description);
            return run.run(name);
        });
    }

    @Override
    public String kind() {
        return "drill";
    }

    @Override
    public List<Task> tasks() {
        final List<Task> drills = new ArrayList<>();
        Stream.of(ofNodes(), ofEdges(), ofNetworks(), ofClocksAndDisks())
                .flatMap(List::stream)
                .map(FaultDrill::task)
                .forEach(drills::add);
        drills.add(drill(
                "power-cut",
                "nodes, PostgreSQL and Redis lose their power at once, and with it what they had not flushed",
                PowerCutDrill::run,
                DrillSettings.lines(
                        "DRILLS      number of cuts; default: " + PowerCutDrill.CUTS,
                        "FILE_SYNC_LEVEL  of the nodes; default: 1. With 0 the drill fails")));
        drills.add(drill(
                "slow-disk",
                "flushes are slow: a follower's while the leader is killed, then the leader's, then those of all nodes",
                SlowDiskDrill::run,
                DrillSettings.lines("DRILLS      repetitions of the three faults; default: " + SlowDiskDrill.ROUNDS)));
        drills.add(drill(
                "dead-host",
                "PostgreSQL, Redis, gateways, a node and the DeCoin node behind a first host that never answers",
                DeadHostDrill::run,
                DrillSettings.lines()));
        drills.add(drill(
                "upgrade",
                "every process restarts on the next build in turn; then its encoding version is switched on",
                UpgradeDrill::run,
                DrillSettings.lines(
                        "FROM        an older build to upgrade from: a commit, or a distribution's folder")));
        drills.add(drill(
                "restore",
                "all nodes and their data are lost, and restored from a backup",
                RestoreDrill::run,
                DrillSettings.lines(
                        "FROM        an older build that makes the backup: a commit, or a distribution's folder")));
        drills.add(drill(
                "site-loss",
                "the whole first site is killed, and a second one takes over",
                name -> SiteDrill.run(name, SiteDrill.Fate.DESTROYED),
                DrillSettings.lines()));
        drills.add(drill(
                "site-move",
                "the markets are halted, and a second site takes over with the open orders",
                name -> SiteDrill.run(name, SiteDrill.Fate.HALTED),
                DrillSettings.lines()));
        drills.add(drill(
                "site-cut-off",
                "the first site reaches neither the second nor the witness, and must stop before that takes over",
                name -> SiteDrill.run(name, SiteDrill.Fate.CUT_OFF),
                DrillSettings.lines()));
        drills.add(drill(
                "retries",
                "orders sent again after timeouts under one newClientOrderId while leaders are killed",
                RetriesDrill::run,
                List.of("ORDERS  number of orders; default: " + RetriesDrill.ORDERS, SEED, FOLDER)));
        drills.add(drill(
                "paging",
                "reads all trades page by page while more come in and the gateway that answers is killed",
                PagingDrill::run,
                List.of("TRADES  number of trades; default: " + PagingDrill.TRADES, SEED, FOLDER)));
        drills.add(drill(
                "alarms",
                "causes each alert in a real Prometheus, and follows its runbook entry to the end",
                AlarmsDrill::run,
                List.of(
                        "ALARMS  alerts to cause, separated by commas, with all that have the same cause; default: all",
                        "FACTOR  how many times faster alerts fire than in production; default: " + AlarmsDrill.FACTOR,
                        FOLDER)));
        drills.add(drill(
                "ledger",
                "kills ledger adapter, PostgreSQL and DeCoin node under load; then ledger and chain must agree",
                LedgerDrill::run,
                DrillSettings.lines("MINUTES     how long to inject faults; default: " + LedgerDrill.MINUTES)));
        drills.add(chains(ChainsParts::run));
        drills.add(drill(
                "chains-power-cut",
                "ether and tokens come and go while nodes, PostgreSQL and the vault lose their power",
                ChainsParts::runPowerCuts,
                List.of(PAYMENTS, SEED, FOLDER)));
        // Here FROM names the build that upgrade and restore start from, which is not the one under test.
        final List<Task> all = drills.stream()
                .map(task -> task.name().equals("chains") ? chains(ChainsParts::runOnThisBuild) : task)
                .toList();
        drills.add(drill(
                "all",
                "all drills but consensus, years, nemesis, false-elections and release, one after the other",
                name -> AllDrills.run(all, new DrillConsole(name)).exitCode(),
                List.of("the settings of each drill apply")));
        drills.add(drill(
                "false-elections",
                "steady load without a fault: counts elections, of which there must be none",
                QuietDrill::run,
                DrillSettings.lines("MINUTES     duration; default: " + QuietDrill.MINUTES)));
        drills.add(drill(
                "nemesis",
                "random faults of all kinds, sometimes two at once",
                NemesisDrill::run,
                DrillSettings.lines("MINUTES     how long to inject faults; default: " + NemesisDrill.MINUTES)));
        drills.add(drill(
                "release",
                "short forms of the drills that a release must pass, with one verdict",
                ReleaseDrill::run,
                ReleaseDrill.SETTINGS));
        return drills;
    }

    private static Task chains(final Run run) {
        return drill(
                "chains",
                "honest customers deposit and withdraw while ledger, vault, nodes and the chains themselves fail",
                run,
                List.of(
                        "PART      mishaps or random; default: both",
                        "MISHAPS   only these mishaps, separated by commas; default: all",
                        PAYMENTS,
                        "ERROR_PERCENT  share of requests to nodes that fail; default: " + ChainsParts.ERROR_PERCENT,
                        "FROM      another build to test: a commit, or a distribution's folder",
                        SEED,
                        FOLDER));
    }

    private static List<FaultDrill> ofNodes() {
        return List.of(
                new FaultDrill(
                                "leader-kill",
                                "kill -9 of the leader",
                                targets -> targets.kill("leader", targets.leader()))
                        .rounds(20),
                new FaultDrill(
                        "follower-kill",
                        "kill -9 of a follower",
                        targets -> targets.kill("follower", targets.follower())),
                new FaultDrill(
                                "two-nodes",
                                "kill -9 of the leader and a follower at once",
                                targets -> new NoMajority(
                                        targets.exchange(),
                                        "leader and follower",
                                        List.of(targets.leader(), targets.follower())))
                        .lasts(Duration.ofSeconds(12)),
                new FaultDrill("all-killed", "kill -9 of all three nodes at once", DrillTargets::killAll),
                new FaultDrill(
                                "follower-wipe",
                                "kill -9 of a follower, whose folder is deleted, as on a new machine",
                                targets -> new Wipe(targets.exchange(), "follower", targets.follower()))
                        .rounds(3),
                new FaultDrill(
                                "leader-handover",
                                "SIGTERM of the leader, as for a planned restart",
                                targets -> new Stop(targets.exchange(), "leader", targets.leader()))
                        .unnoticed(),
                new FaultDrill(
                                "leader-pause",
                                "SIGSTOP of the leader for longer than all timeouts",
                                targets -> new Pause(targets.exchange(), "leader", targets.leader()))
                        .lasts(LONG_PAUSE),
                new FaultDrill(
                                "follower-pause",
                                "SIGSTOP of a follower for longer than all timeouts",
                                targets -> new Pause(targets.exchange(), "follower", targets.follower()))
                        .lasts(LONG_PAUSE),
                new FaultDrill("disk-full", "a node's disk is full to the last byte", FaultDrills::fullDisk)
                        .needs(FaultInjectors.Part.SMALL_DISKS)
                        .rounds(2)
                        .lasts(SOME_TIME));
    }

    private static FullDisk fullDisk(final DrillTargets targets) {
        final String node = targets.random().nextBoolean() ? targets.leader() : targets.follower();
        return new FullDisk(targets.exchange(), node, targets.disks().folder().resolve(node));
    }

    private static List<FaultDrill> ofClocksAndDisks() {
        return List.of(
                new FaultDrill(
                                "slow-archive",
                                "disks hang: the leader's, a follower's, then all",
                                FaultSource.inTurn(
                                        MachineFaults::stalledDiskOfLeader,
                                        MachineFaults::stalledDiskOfFollower,
                                        MachineFaults::stalledDisks))
                        .needs(FaultInjectors.Part.DISK_IMAGES)
                        .rounds(3)
                        .lasts(Duration.ofSeconds(7)),
                new FaultDrill(
                                "disk-low",
                                "one node's disk is nearly full, then all are",
                                FaultSource.inTurn(MachineFaults::lowDisk, MachineFaults::lowDisks))
                        .needs(FaultInjectors.Part.DISK_IMAGES)
                        .rounds(2)
                        .lasts(SOME_TIME),
                new FaultDrill(
                                "damaged-file",
                                "a bit of a node's term table, log, journal or snapshot changes",
                                FaultSource.inTurn(
                                        MachineFaults::damagedTerm,
                                        MachineFaults::damagedFile,
                                        MachineFaults::damagedFile))
                        .rounds(6)
                        .settings(Map.of("SNAPSHOT_INTERVAL_S", "90")),
                new FaultDrill(
                                "clock-step",
                                "a node's clock is set, the leader's and a follower's in turn",
                                FaultSource.inTurn(MachineFaults::clockOfLeader, MachineFaults::clockOfFollower))
                        .needs(FaultInjectors.Part.CLOCKS)
                        .rounds(6)
                        .lasts(SOME_TIME));
    }

    private static List<FaultDrill> ofEdges() {
        return List.of(
                new FaultDrill(
                                "gateway-kill",
                                "kill -9 of one of two gateways",
                                targets -> targets.kill("one of two", targets.anyCopy("gateway", "GATEWAYS")))
                        .settings(TWO_OF_EACH),
                new FaultDrill(
                                "gateway-pause",
                                "SIGSTOP of one of two gateways for longer than all timeouts",
                                targets -> new GatewayPause(
                                        targets.exchange(), targets.random().nextInt(2)))
                        .settings(TWO_OF_EACH)
                        .rounds(3)
                        .lasts(LONG_PAUSE),
                new FaultDrill(
                                "gateway-cut-off",
                                "one of two gateways hears nothing from the nodes, and its clients still reach it",
                                targets -> new GatewayCutOff(targets.exchange(), targets.network()))
                        .needs(FaultInjectors.Part.NETWORK)
                        .settings(TWO_OF_EACH)
                        .rounds(3)
                        .lasts(LONG_PAUSE),
                new FaultDrill(
                                "market-data-kill",
                                "kill -9 of one of two market data publishers",
                                targets -> targets.kill(
                                        "one of two", targets.anyCopy("market-data", "MARKET_DATA_PUBLISHERS")))
                        .settings(TWO_OF_EACH),
                new FaultDrill(
                                "adapter-fencing",
                                "SIGSTOP of the active ledger adapter; its standby takes over; then the first "
                                        + "wakes up",
                                targets -> new AdapterPause(targets.exchange()))
                        .settings(TWO_OF_EACH)
                        .rounds(3)
                        .lasts(LONG_PAUSE));
    }

    private static List<FaultDrill> ofNetworks() {
        return Stream.of(
                        new FaultDrill(
                                "partition-leader",
                                "the leader is cut off from the followers",
                                targets -> ofLeader(targets, Partition.Lost.BOTH_WAYS)),
                        new FaultDrill(
                                "partition-one-way",
                                "everything that the leader sends, or is sent, is lost",
                                targets -> ofLeader(
                                        targets,
                                        targets.random().nextBoolean()
                                                ? Partition.Lost.OUTBOUND
                                                : Partition.Lost.INBOUND)),
                        new FaultDrill(
                                "link-slow",
                                "the leader's link is slow, with long queues",
                                targets -> new SlowLink(targets.network(), targets.leader(), "leader")),
                        new FaultDrill(
                                "link-flapping",
                                "the leader's link keeps going down and up",
                                targets -> new FlappingLink(
                                        targets.network(),
                                        targets.leader(),
                                        "leader",
                                        targets.random().nextLong())))
                .map(drill -> drill.needs(FaultInjectors.Part.NETWORK).lasts(SOME_TIME))
                .toList();
    }

    private static Partition ofLeader(final DrillTargets targets, final Partition.Lost lost) {
        return new Partition(targets.exchange(), targets.network(), targets.leader(), true, lost);
    }
}
