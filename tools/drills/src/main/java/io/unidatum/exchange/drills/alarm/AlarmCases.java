package io.unidatum.exchange.drills.alarm;

import java.util.List;

/** The list of cases that trigger the alerts. */
public final class AlarmCases {
    private AlarmCases() {}

    /** Returns all cases in their preferred execution order. */
    public static List<AlarmCase> all() {
        return List.of(
                PostgresCases.abandonedSlot(),
                BalancerCases.brokenBalancer(),
                BalancerCases.crowdedBalancer(),
                NodeCases.needlessElection(),
                EdgeCases.crashLoop(),
                BalancerCases.expiringCertificate(),
                PostgresCases.deadEtcd(),
                VolumeCases.deadExporter(),
                NodeCases.withoutMajority(),
                NodeCases.damagedFile(),
                EdgeCases.deadEdges(),
                LedgerCases.deadAdapter(),
                LedgerCases.deadPostgres(),
                PostgresCases.unreachableWalArchive(),
                LedgerCases.blockedProofs(),
                LedgerCases.unmountedArchive(),
                DiskCases.lowDiskSpace(),
                VolumeCases.fullVolume(),
                SettlementCases.jammedNode(),
                EdgeCases.deadRedis(),
                NodeCases.wrongClock(),
                EdgeCases.fewFiles(),
                LedgerCases.lockedLedger(),
                SettlementCases.deadNode(),
                NetworkCases.deadNode(),
                NetworkCases.frozenDeposit(),
                NetworkCases.droppedDeposit(),
                WorkerCases.stuckWorker(),
                NodeCases.crowd(),
                NodeCases.deafSession(),
                LedgerCases.noReconciliation(),
                LedgerCases.failingBackups(),
                LedgerCases.noRehearsal(),
                NodeCases.deadStandby(),
                NodeCases.newWitness(),
                CapacityCases.fewAccounts(),
                CapacityCases.fewWebSockets(),
                CapacityCases.starvedGateway(),
                EdgeCases.smallHeap(),
                DiskCases.slowJournals(),
                WorkerCases.stalledStateMachine(),
                DiskCases.lateWrites());
    }
}
