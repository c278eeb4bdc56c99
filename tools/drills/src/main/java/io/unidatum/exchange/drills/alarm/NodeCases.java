package io.unidatum.exchange.drills.alarm;

import static io.unidatum.exchange.drills.exchange.RunningExchange.NODES;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.ClockStep;
import io.unidatum.exchange.drills.fault.DamagedJournal;
import io.unidatum.exchange.drills.fault.DeafSession;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.ManySessions;
import io.unidatum.exchange.drills.fault.Stutter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Alert cases for node outages, corruption, brief pauses, clock skew and misbehaving cluster clients. */
final class NodeCases {
    private static final Duration WRONG_BY = Duration.ofSeconds(10);
    /**
     * The number of extra sessions to open. With the exchange's own sessions, the total exceeds the alert threshold of
     * 180 but stays below the limit of 200.
     */
    private static final int MANY_SESSIONS = 184;

    /** This pause is longer than the heartbeat timeout but shorter than the scrape timeout. */
    private static final Duration MOMENT = Duration.ofMillis(1_400);

    private static final Duration RARELY = Duration.ofSeconds(20);

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private NodeCases() {}

    /** This case should precede all other faults of nodes, because the alert requires that none has failed recently. */
    static AlarmCase needlessElection() {
        return AlarmCase.when(
                        "the leader freezes for " + MOMENT.toMillis() + " ms now and then",
                        NodeCases::freezeForMoments,
                        "ElectionWithoutFault")
                .follow("check it for garbage collection, CPU steal time or a hanging disk", AlarmTestExchange::heal)
                .lingers("ElectionWithoutFault");
    }

    private static void freezeForMoments(final AlarmTestExchange target) {
        final Duration settled = AlarmRules.settled(target.prometheus().factor());
        Await.until("all nodes have run for " + settled, settled.plusMinutes(1), () -> NODES.stream()
                .allMatch(node -> hasRunFor(target.exchange().processes().pid(node), settled)));
        final Processes processes = target.exchange().processes();
        final AtomicLong leader = new AtomicLong();
        // The leader is looked up for each pause, because the previous pause has probably replaced it.
        final Consumer<Boolean> freezer = isFrozen -> {
            if (isFrozen) {
                leader.set(processes.pid(target.leader()));
            }
            processes.freeze(leader.get(), isFrozen);
        };
        target.begin(new Stutter("the leader", () -> freezer, MOMENT, RARELY));
    }

    private static boolean hasRunFor(final long pid, final Duration time) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().startInstant())
                .filter(start -> start.plus(time).isBefore(Instant.now()))
                .isPresent();
    }

    static AlarmCase deadStandby() {
        final AtomicReference<StandbyHost> standby = new AtomicReference<>();
        return AlarmCase.when(
                        "a standby is dead",
                        target -> {
                            standby.set(new StandbyHost(target));
                            target.begin(standby.get());
                            target.awaitHealthField(standby.get()::health, "/status", "UP");
                            standby.get().watch();
                            standby.get().kill();
                        },
                        "SecondSiteBehind")
                .follow("start what does not run", target -> standby.get().begin());
    }

    static AlarmCase newWitness() {
        final AtomicReference<WitnessHost> witness = new AtomicReference<>();
        return AlarmCase.when(
                        "a witness is installed, and no site enrols it",
                        target -> {
                            witness.set(new WitnessHost(target));
                            target.begin(witness.get());
                            target.awaitHealthField(witness.get()::health, "/leases", "UNUSED");
                            witness.get().watch();
                        },
                        "LeaseAtRisk")
                .follow("enrol a new witness", target -> witness.get().enrol());
    }

    static AlarmCase withoutMajority() {
        return AlarmCase.when(
                        "kill -9 of the leader and a follower",
                        target -> target.begin(new Kill(
                                target.exchange(), "leader and follower", List.of(target.leader(), target.follower()))),
                        "NodeDown",
                        "NoLeader",
                        "OrdersRefused",
                        "ServerErrors")
                .follow(
                        "`reason` in `/health` says which",
                        target -> target.awaitHealthField(target.exchange()::health, "/reason", "no leader"))
                .follow("start the nodes that are down", AlarmTestExchange::heal)
                .lingers("ServerErrors");
    }

    static AlarmCase damagedFile() {
        return AlarmCase.when(
                        "a follower is dead, and the other one's journal is damaged",
                        NodeCases::damageWithoutCopies,
                        "FileDamaged")
                .follow("start the node that is down", target -> {
                    target.heal();
                    Await.until("all nodes are up and sound", TIMEOUT, () -> IntStream.range(0, NODES.size())
                            .mapToObj(target.exchange()::nodeHealth)
                            .allMatch(node -> node.path("status").asText().equals("UP") && !node.has("damagedFile")));
                });
    }

    private static void damageWithoutCopies(final AlarmTestExchange target) {
        final RunningExchange exchange = target.exchange();
        final List<String> followers = exchange.cluster().followers(TIMEOUT);
        final String damaged = followers.get(0);
        Await.until(
                damaged + " has a snapshot",
                TIMEOUT,
                () -> exchange.nodeHealth(NODES.indexOf(damaged))
                                .path("snapshotsKept")
                                .asInt()
                        > 0);
        target.begin(new Kill(exchange, "follower", List.of(followers.get(1))));
        target.begin(new DamagedJournal(exchange, damaged, target.dataOf(damaged)));
        target.healLast();
    }

    static AlarmCase wrongClock() {
        return AlarmCase.when(
                        "a follower's clock is 10 s ahead",
                        target -> target.begin(new ClockStep(
                                target.exchange(), target.clocks(), target.follower(), "follower", WRONG_BY)),
                        "ClockSkew",
                        "ClockWrong")
                .follow("set the clock", AlarmTestExchange::heal)
                .needs(AlarmTestExchange.Need.CLOCKS);
    }

    /** Setting the clocks forward again stands in for the minutes that real time would need to catch up. */
    static AlarmCase timeAhead() {
        return AlarmCase.when(
                        "all nodes' clocks are set 10 s back",
                        target -> NODES.forEach(node -> target.clocks().set(node, WRONG_BY.negated())),
                        "ExchangeTimeAhead")
                .follow(
                        "wait until real time has caught up",
                        target -> NODES.forEach(node -> target.clocks().set(node, Duration.ZERO)))
                .needs(AlarmTestExchange.Need.CLOCKS);
    }

    static AlarmCase crowd() {
        return AlarmCase.when(
                        MANY_SESSIONS + " unrelated programs open sessions with the cluster",
                        target -> target.begin(new ManySessions(target.exchange(), MANY_SESSIONS)),
                        "TooManySessions")
                .follow("find out who connects to the ingress ports", AlarmTestExchange::heal);
    }

    static AlarmCase deafSession() {
        return AlarmCase.when(
                        "a program asks the cluster again and again, and reads no response",
                        target -> target.begin(new DeafSession(target.exchange())),
                        "AnswersDropped")
                .follow("check that process's CPU time and network", AlarmTestExchange::heal)
                .lingers("AnswersDropped");
    }
}
