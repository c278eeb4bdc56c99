package io.unidatum.exchange.settlement.funds;

import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.settlement.TransferService;
import io.unidatum.exchange.settlement.decoin.NodeTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/**
 * Checks the chain before a withdrawal is paid, for unrecorded transfers from our wallets to its address. Such a
 * transfer means that the records are out of date, as after a restore, and the withdrawal may already have been paid.
 * If the node cannot list the address's history, the blocks since the withdrawal request are searched instead.
 */
final class PayoutHistory {
    private static final int MAX_QUESTIONS = 16;
    private static final long FORGET_MS = 30_000;
    private static final long FORGET_FAILURE_MS = 3_600_000;
    private static final int MAX_DOUBLINGS = 8;

    /** A block from before the withdrawal was requested. The hour allows for clocks that differ. */
    private static final String EARLIER_BLOCK = """
            SELECT block_height FROM settlement_transfers WHERE chain = ? AND state = 'confirmed'
              AND confirmed_at < (SELECT requested_at FROM withdrawals WHERE withdrawal_id = ?) - interval '1 hour'
            ORDER BY transfer_id DESC LIMIT 1""";

    private final TransferService transfers;
    private final Map<Long, Question> questions = new HashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private final long retryMs;

    PayoutHistory(final TransferService transfers, final long retryMs) {
        this.transfers = transfers;
        this.retryMs = retryMs;
    }

    /** Polls the check, and returns true if it found no unrecorded transfer. The result is not cached. */
    boolean isClear(final long withdrawalId, final String address, final long nowMs) throws SQLException {
        final Question question = questions.get(withdrawalId);
        if (question == null) {
            forget(old -> nowMs - old.awaitedAtMs() > FORGET_MS);
            failures.values().removeIf(old -> nowMs - old.retryAtMs() > FORGET_FAILURE_MS);
            if (questions.size() < MAX_QUESTIONS && mayAsk(address, nowMs)) {
                ask(withdrawalId, address, nowMs);
            }
            return false;
        }
        if (!question.answer().isDone()) {
            questions.put(withdrawalId, new Question(address, nowMs, question.isSearch(), question.answer()));
            return false;
        }
        questions.remove(withdrawalId);
        try {
            final List<String> ids = question.answer().join().stream()
                    .filter(transaction -> transfers.isWallet(transaction.sender()))
                    .map(NodeTransaction::id)
                    .distinct()
                    .toList();
            if (question.isSearch()) {
                failures.put(address, new Failure(1, nowMs, true, null));
            } else {
                failures.remove(address);
            }
            final long known = ids.isEmpty() ? 0 : transfers.database().transact(connection -> known(connection, ids));
            if (known != ids.size()) {
                transfers.stop("a wallet has sent something to " + address
                        + " that is not in the records, or has failed there: "
                        + "they are older than the chain. Run 'exchange "
                        + "settlement adopt' before withdrawal " + withdrawalId + " is paid");
            }
            return known == ids.size();
        } catch (final CompletionException ex) {
            onFailure(question, "no history of " + address + ": " + ex.getCause(), nowMs);
            return false;
        }
    }

    /** Returns the error if both the history request and the block search have failed; otherwise empty. */
    Optional<String> doubt(final String address) {
        return Optional.ofNullable(failures.get(address)).map(Failure::doubt);
    }

    /** Resets the back-off for an address. */
    void retry(final String address, final long nowMs) {
        failures.computeIfPresent(address, (key, old) -> new Failure(1, nowMs, old.isSearchNext(), old.doubt()));
    }

    /** Cancels all lookups. Their results are invalid once the node is untrusted. */
    void forget() {
        forget(question -> true);
    }

    private void forget(final Predicate<Question> isObsolete) {
        questions.values().stream().filter(isObsolete).forEach(question -> question.answer()
                .cancel(false));
        questions.values().removeIf(isObsolete);
    }

    /** A search takes a request for each block, so only one runs at a time. */
    private void ask(final long withdrawalId, final String address, final long nowMs) throws SQLException {
        if (!failures.containsKey(address) || !failures.get(address).isSearchNext()) {
            questions.put(
                    withdrawalId,
                    new Question(address, nowMs, false, transfers.node().transactions(address)));
        } else if (!isInFlight(Question::isSearch)) {
            final long from = transfers
                    .database()
                    .byIndex(connection -> Sql.number(connection, EARLIER_BLOCK, transfers.chain(), withdrawalId));
            questions.put(
                    withdrawalId,
                    new Question(address, nowMs, true, BlockSearch.start(transfers.node(), address, from)));
        }
    }

    private boolean isInFlight(final Predicate<Question> which) {
        return questions.values().stream().filter(which).anyMatch(question -> !question.answer()
                .isDone());
    }

    private boolean mayAsk(final String address, final long nowMs) {
        return !failures.containsKey(address)
                || nowMs >= failures.get(address).retryAtMs()
                        && !isInFlight(question -> question.address().equals(address));
    }

    /**
     * Only an address's first failure triggers a node recheck, or a customer's address could keep stalling all payouts.
     */
    private void onFailure(final Question question, final String message, final long nowMs) {
        final Failure before = failures.getOrDefault(question.address(), Failure.NONE);
        final long retryAtMs = nowMs + (retryMs << Math.min(before.count(), MAX_DOUBLINGS));
        final boolean isSearchNext = before.count() > 0 && !question.isSearch();
        final String doubt = question.isSearch() ? message : before.doubt();
        failures.put(question.address(), new Failure(before.count() + 1, retryAtMs, isSearchNext, doubt));
        if (before.count() == 0) {
            transfers.recheck(message);
        }
    }

    private static long known(final Connection connection, final List<String> ids) throws SQLException {
        return Sql.number(
                connection,
                "SELECT count(*) FROM settlement_transfers WHERE tx_id = ANY (?) AND state <> 'failed'",
                (Object) ids.toArray(String[]::new));
    }

    /** An address's back-off state. {@code doubt} is null until a block search has also failed. */
    private record Failure(int count, long retryAtMs, boolean isSearchNext, String doubt) {
        static final Failure NONE = new Failure(0, 0, false, null);
    }

    private record Question(
            String address, long awaitedAtMs, boolean isSearch, CompletableFuture<List<NodeTransaction>> answer) {}
}
