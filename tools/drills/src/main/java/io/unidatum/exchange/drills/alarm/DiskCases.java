package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.LowDisk;
import io.unidatum.exchange.drills.fault.SlowDisk;
import java.time.Duration;
import java.util.List;

/** Alert cases for nearly full and slow node disks. */
final class DiskCases {
    /** The remaining free space, which is too little for a snapshot. */
    private static final int LEFT_MEGABYTES = 20;

    private static final Duration LATE = Duration.ofMillis(400);

    private static final int KILOBYTES_PER_SECOND = 400;
    /** The journal packs a cancel into about 20 bytes, so cancelling this many orders produces almost 7 MB. */
    private static final int MANY_ORDERS = 352_000;

    private DiskCases() {}

    static AlarmCase lowDiskSpace() {
        return AlarmCase.when(
                        LEFT_MEGABYTES + " MiB are left on the disks of the leader and a follower",
                        target -> target.begin(new LowDisk(
                                target.exchange(),
                                List.of(target.leader(), target.follower()),
                                target.disks(),
                                LEFT_MEGABYTES)),
                        "DiskScarce",
                        "OrderEntrySuspended",
                        "SnapshotTooOld")
                .follow("`exchange admin space` shows the disks", target -> target.operate(0, "admin", "space"))
                .follow("`exchange admin consumers` who is behind", target -> target.operate(0, "admin", "consumers"))
                .follow(
                        "the leader's log says what prevents them",
                        target -> target.awaitLogged(target.leader(), "lack disk space"))
                .follow("add disk space", AlarmTestExchange::heal)
                .needs(AlarmTestExchange.Need.DISKS);
    }

    /** The short margin stays, so that only the runbook's step can end the alert. */
    static AlarmCase idleConsumer() {
        return AlarmCase.when(
                        "a registered consumer never acknowledges, and the retention margin is a minute",
                        target -> {
                            target.operate(0, "admin", "consumer", "idle", "--register");
                            target.operate(0, "admin", "retention", "--margin=1m");
                        },
                        "ConsumerHoldsJournal")
                .follow(
                        "remove it with `exchange admin consumer NAME --forget`",
                        target -> target.operate(0, "admin", "consumer", "idle", "--forget"));
    }

    /** Slows two of the three nodes, so that every commit waits for a slow disk regardless of the leader. */
    static AlarmCase lateWrites() {
        return AlarmCase.when(
                        "each write to the disks of the leader and a follower takes " + LATE.toMillis() + " ms longer",
                        target -> target.begin(
                                SlowDisk.late(target.slowDisks(), List.of(target.leader(), target.follower()), LATE)),
                        "SlowOrders",
                        "SlowDisk")
                .follow("check the nodes (disk, CPU)", DiskCases::findSlowDisks)
                .follow("repair or replace the disk", AlarmTestExchange::heal)
                .needs(AlarmTestExchange.Need.SLOW_DISKS);
    }

    /**
     * The Raft log shares the slow disk and throttles new commands. The journal therefore falls behind only when a
     * short command produces many events. All nodes are slowed, because a single slow leader would hand over.
     */
    static AlarmCase slowJournals() {
        return AlarmCase.when(
                        MANY_ORDERS + " orders are cancelled at once while the nodes' disks write "
                                + KILOBYTES_PER_SECOND + " kB a second",
                        DiskCases::cancelAtOnce,
                        "JournalBehind")
                .follow("check the disk", AlarmTestExchange::heal)
                .needs(AlarmTestExchange.Need.SLOW_DISKS);
    }

    private static void findSlowDisks(final AlarmTestExchange target) {
        target.prometheus().awaitResult("count(ALERTS{alertname='SlowDisk', alertstate='firing'}) == 2");
    }

    private static void cancelAtOnce(final AlarmTestExchange target) throws Exception {
        final OrderPile pile = new OrderPile(target, MANY_ORDERS);
        pile.place();
        target.begin(SlowDisk.narrow(target.slowDisks(), RunningExchange.NODES, KILOBYTES_PER_SECOND));
        pile.cancel();
    }
}
