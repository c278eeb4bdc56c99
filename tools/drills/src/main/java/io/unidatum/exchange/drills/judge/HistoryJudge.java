package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.Outcome;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.linearizability.AccountSearch;
import io.unidatum.exchange.drills.linearizability.SearchResult;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Verifies a whole run. It checks the history against the nodes' journals, checks each account's history for
 * linearizability, and compares the ledger, Redis and every gateway with the journal. The load must have stopped, and
 * all processes must be running.
 */
public final class HistoryJudge {
    private static final long MAX_STEPS = 50_000_000;
    private static final Duration SEARCH = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final Duration timeout;

    /** Creates a check that waits up to {@code timeout} for the journals and their consumers to catch up. */
    public HistoryJudge(final RunningExchange exchange, final Duration timeout) {
        this.exchange = exchange;
        this.timeout = timeout;
    }

    /** Runs all checks except DEC custody, which {@link CustodyJudge} covers. Returns the journal. */
    public Journal judge(final List<Operation> operations, final List<Integer> gatewayPorts, final Verdict verdict)
            throws IOException, SQLException {
        final Journal journal = new JournalJudge(exchange, timeout).judge(verdict);
        final JournalOrderCheck witness = judge(operations, journal, verdict);
        final long sequence = journal.lastSequence();
        final Set<Long> accounts =
                operations.stream().map(Operation::account).collect(Collectors.toCollection(TreeSet::new));
        new LedgerJudge(exchange, timeout).judge(journal, witness.replay(), verdict);
        new GatewayJudge(exchange, timeout).judge(gatewayPorts, accounts, sequence, witness.replay(), verdict);
        new RedisJudge(exchange, timeout).judge(sequence, witness.replay(), verdict);
        return journal;
    }

    /**
     * Verifies a history against a journal only.
     *
     * @param journal the journal, starting at its first event.
     * @return the operations' effects and the final state according to the journal.
     */
    static JournalOrderCheck judge(final List<Operation> operations, final Journal journal, final Verdict verdict) {
        final JournalOrderCheck witness = JournalOrderCheck.verify(operations, journal);
        final Map<Violation.Kind, List<String>> wrong = new EnumMap<>(Violation.Kind.class);
        witness.violations().forEach(violation -> wrong.computeIfAbsent(violation.kind(), key -> new ArrayList<>())
                .add(violation.text()));
        for (final Violation.Kind kind : Violation.Kind.values()) {
            final List<String> found = wrong.getOrDefault(kind, List.of());
            verdict.check(kind.promise() + count(kind, operations), found);
            if (kind == Violation.Kind.LOST) {
                verdict.lost(found.size());
            } else if (kind == Violation.Kind.DOUBLED) {
                verdict.doubled(found.size());
            }
        }
        verdict.counted();
        judgeSearches(AccountSearch.run(operations, journal, witness.effects(), MAX_STEPS, SEARCH), verdict);
        return witness;
    }

    private static void judgeSearches(final List<AccountSearch.Result> results, final Verdict verdict) {
        final long steps =
                results.stream().mapToLong(result -> result.finding().steps()).sum();
        final String name = "each account's history is linearizable (" + results.size() + " accounts, " + steps
                + " steps of search)";
        final List<String> wrong = explanations(results, SearchResult.Verdict.NOT_LINEARIZABLE);
        final List<String> undecided = explanations(results, SearchResult.Verdict.UNDECIDED);
        if (wrong.isEmpty() && !undecided.isEmpty()) {
            verdict.unknown(name, String.join("; ", undecided));
        } else {
            verdict.check(name, wrong);
        }
    }

    private static List<String> explanations(
            final List<AccountSearch.Result> results, final SearchResult.Verdict finding) {
        return results.stream()
                .filter(result -> result.finding().verdict() == finding)
                .map(AccountSearch.Result::explanation)
                .toList();
    }

    private static String count(final Violation.Kind kind, final List<Operation> operations) {
        return switch (kind) {
            case LOST ->
                " ("
                        + operations.stream()
                                .filter(Operation::isAcknowledgedWrite)
                                .count() + ")";
            case REFUSED_TOOK_EFFECT ->
                " ("
                        + operations.stream()
                                .filter(operation -> operation.outcome() == Outcome.FAILED)
                                .count() + ")";
            case DOUBLED ->
                " ("
                        + operations.stream()
                                .filter(operation -> operation.outcome() == Outcome.UNKNOWN)
                                .count() + " in doubt)";
            case WRONG_READ ->
                " ("
                        + operations.stream()
                                .filter(read -> read.kind().isRead() && read.isOk())
                                .count() + ")";
            default -> "";
        };
    }
}
