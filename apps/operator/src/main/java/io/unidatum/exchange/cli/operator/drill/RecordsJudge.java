package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.cli.operator.admin.cluster.NodeStateHashes;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The checks of the exchange's records. Each has a time limit, and none depends on another. Not thread safe. */
record RecordsJudge(ExchangeRecords records, Waits waits, Duration limit, Verdict verdict) {
    private static final String JOURNAL = "the event journal";
    private static final String LEDGER = "the ledger";
    private static final String HASHES = "all nodes have the same state hash";
    private static final String RECONCILED = "the state machine, the ledger and the chains reconcile";

    /**
     * Looks up the first probes. This shows that the later checks can read the records, and that the public API belongs
     * to the same exchange as the operator's settings. Returns whether the fault may follow.
     */
    boolean rehearse(final List<Probe> probes, final long account, final long after) {
        final String name = "the first probes are in the event journal and the ledger";
        final List<Callable<Map<String, List<Long>>>> sources =
                List.of(() -> records.journalOrders(account, after), () -> records.ledgerOrders(account, after, limit));
        for (final Callable<Map<String, List<Long>>> source : sources) {
            final Optional<Map<String, List<Long>>> orders = waits.fetch(name, limit, source, verdict);
            if (orders.isEmpty()) {
                return false;
            }
            if (!ProbeJudge.compare(probes, orders.get()).lost().isEmpty()) {
                verdict.unknown(name, "they are not: do --url, CLUSTER_HOSTS and PostgreSQL belong to one exchange?");
                return false;
            }
        }
        return true;
    }

    /** Runs all checks, for the probes that an account has placed after a sequence. */
    void judge(final List<Probe> probes, final long account, final long after) {
        waits.fetch(ProbeJudge.promise(JOURNAL), limit, () -> records.journalOrders(account, after), verdict)
                .ifPresent(orders -> judgeJournal(ProbeJudge.compare(probes, orders), verdict));
        waits.fetch(ProbeJudge.promise(LEDGER), limit, () -> records.ledgerOrders(account, after, limit), verdict)
                .ifPresent(orders -> ProbeJudge.compare(probes, orders).judge(LEDGER, verdict));
        final int members = records.cluster().members().size();
        waits.fetch(HASHES, limit, records::stateHashes, verdict)
                .ifPresent(hashes -> judgeHashes(hashes, members, verdict));
        waits.fetch(RECONCILED, limit, records::reconcile, verdict).ifPresent(this::judgeReconciliation);
    }

    static void judgeJournal(final ProbeJudge journal, final Verdict verdict) {
        journal.judge(JOURNAL, verdict);
        verdict.lost(journal.lost().size());
        verdict.doubled(journal.doubled().size());
        verdict.counted();
        verdict.check("the account has placed no other order", journal.foreign());
    }

    static void judgeHashes(final NodeStateHashes hashes, final int members, final Verdict verdict) {
        final String found = "at sequence " + hashes.sequence() + ", " + String.join(", ", hashes.byNode());
        if (hashes.agree() && hashes.hashes().size() < members) {
            verdict.unknown(HASHES, "only " + hashes.hashes().size() + " of " + members + " nodes answer: " + found);
        } else {
            verdict.check(HASHES, hashes.agree(), found);
            verdict.note(hashes.agree() ? found : "");
        }
    }

    private void judgeReconciliation(final Report report) {
        if (report.differenceCount() == 0 && !report.isClean()) {
            verdict.unknown(RECONCILED, report.problem());
        } else {
            verdict.check(RECONCILED, report.isClean(), Plural.of(report.differenceCount(), "difference"));
        }
        report.text().lines().forEach(verdict::note);
    }
}
