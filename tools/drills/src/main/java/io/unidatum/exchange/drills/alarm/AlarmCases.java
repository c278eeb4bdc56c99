package io.unidatum.exchange.drills.alarm;

import java.util.List;

/** How each alarm is caused. */
public final class AlarmCases {
    private AlarmCases() {}

    /** All cases, in the order that they are best run in. */
    public static List<AlarmCase> all() {
        return List.of(
                NodeCases.needlessElection(),
                NodeCases.withoutMajority(),
                NodeCases.damagedFile(),
                EdgeCases.deadEdges(),
                LedgerCases.deadAdapter(),
                LedgerCases.deadPostgres(),
                DiskCases.littleRoom(),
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
                NodeCases.deadStandby(),
                NodeCases.newWitness(),
                EdgeCases.smallHeap(),
                DiskCases.slowJournals(),
                DiskCases.waitingSnapshot(),
                DiskCases.lateWrites());
    }
}
