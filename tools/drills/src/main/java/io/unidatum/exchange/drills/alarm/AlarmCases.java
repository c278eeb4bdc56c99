package io.unidatum.exchange.drills.alarm;

import java.util.List;

/** The list of cases that trigger the alerts. */
public final class AlarmCases {
    private AlarmCases() {}

    static List<AlarmCase> all() {
        return groups().stream().flatMap(List::stream).toList();
    }

    /**
     * Returns the groups in execution order. Cases mostly wait, so those of a group run at the same time. They must
     * not cause or resolve each other's alerts, restart the same process, or add targets to the same Prometheus job.
     */
    public static List<List<AlarmCase>> groups() {
        return List.of(
                List.of(LedgerCases.unmountedArchive(), CapacityCases.starvedGateway()),
                List.of(
                        SettlementCases.jammedNode(),
                        NodeCases.needlessElection(),
                        VolumeCases.fullVolume(),
                        BalancerCases.brokenBalancer(),
                        PostgresCases.deadEtcd(),
                        NodeCases.newWitness()),
                List.of(
                        WorkerCases.stuckWorker(),
                        SettlementCases.deadNode(),
                        DiskCases.lowDiskSpace(),
                        BalancerCases.crowdedBalancer(),
                        VolumeCases.deadExporter()),
                List.of(NodeCases.withoutMajority()),
                List.of(
                        NodeCases.damagedFile(),
                        PostgresCases.unreachableWalArchive(),
                        BalancerCases.expiringCertificate()),
                List.of(EdgeCases.deadEdges(), LedgerCases.blockedProofs()),
                List.of(LedgerCases.deadAdapter(), EdgeCases.crashLoop()),
                List.of(LedgerCases.deadPostgres(), EdgeCases.deadRedis(), NodeCases.crowd()),
                List.of(NetworkCases.deadNode(), WorkerCases.stalledStateMachine()),
                List.of(NetworkCases.droppedDeposit(), NodeCases.deadStandby()),
                List.of(
                        NetworkCases.frozenDeposit(),
                        CapacityCases.fewAccounts(),
                        NodeCases.deafSession(),
                        NodeCases.wrongClock(),
                        EdgeCases.fewFiles(),
                        PostgresCases.abandonedSlot(),
                        PostgresCases.unfrozenDatabase()),
                List.of(LedgerCases.noReconciliation(), CapacityCases.fewWebSockets(), NodeCases.timeAhead()),
                List.of(LedgerCases.failingBackups()),
                List.of(LedgerCases.noRehearsal(), EdgeCases.deadMailServer()),
                List.of(LedgerCases.lockedLedger(), DiskCases.lateWrites()),
                List.of(DiskCases.slowJournals()),
                List.of(WorkerCases.starvedReadModel()),
                List.of(SnapshotCases.differingState()),
                List.of(EdgeCases.smallHeap(), DiskCases.idleConsumer()));
    }
}
