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

/**
 * Asks the chain, before a withdrawal is paid, whether one of the exchange's wallets has sent something to its address
 * that the records do not know: then they are older than the chain, as after a restore, and paying could be paying
 * twice.
 */
final class PayoutHistory {
    private static final int MAX_QUESTIONS = 16;
    private static final long FORGET_MS = 30_000;
    private static final long FORGET_FAILURE_MS = 3_600_000;
    private static final int MAX_DOUBLINGS = 8;

    private final TransferService transfers;
    private final Map<Long, Question> questions = new HashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private final long retryMs;

    PayoutHistory(final TransferService transfers, final long retryMs) {
        this.transfers = transfers;
        this.retryMs = retryMs;
    }

    /** {@return true once the chain has nothing unknown for this withdrawal; asks again the next time} */
    boolean isClear(final long withdrawalId, final String address, final long nowMs) throws SQLException {
        final Question question = questions.get(withdrawalId);
        if (question == null) {
            questions.values().removeIf(old -> nowMs - old.askedAtMs() > FORGET_MS);
            failures.values().removeIf(old -> nowMs - old.retryAtMs() > FORGET_FAILURE_MS);
            if (questions.size() < MAX_QUESTIONS && mayAsk(address, nowMs)) {
                questions.put(
                        withdrawalId,
                        new Question(address, nowMs, transfers.node().transactions(address)));
            }
            return false;
        }
        if (!question.answer().isDone()) {
            return false;
        }
        questions.remove(withdrawalId);
        try {
            final List<String> ids = question.answer().join().stream()
                    .filter(transaction -> transfers.isWallet(transaction.sender()))
                    .map(NodeTransaction::id)
                    .distinct()
                    .toList();
            failures.remove(address);
            final long known = ids.isEmpty() ? 0 : transfers.database().transact(connection -> known(connection, ids));
            if (known != ids.size()) {
                transfers.stop("a wallet has sent something to " + address
                        + " that is not in the records, or has failed there: "
                        + "they are older than the chain. Run 'exchange "
                        + "settlement adopt' before withdrawal " + withdrawalId + " is paid");
            }
            return known == ids.size();
        } catch (final CompletionException ex) {
            onFailure(address, "no history of " + address + ": " + ex.getCause(), nowMs);
            return false;
        }
    }

    /** Why the node keeps failing to list an address's history; empty if it does not. */
    Optional<String> doubt(final String address) {
        return Optional.ofNullable(failures.get(address))
                .filter(failure -> failure.count() > 1)
                .map(Failure::message);
    }

    /** What was asked before the node was suspected does not count. */
    void forget() {
        questions.clear();
    }

    private boolean mayAsk(final String address, final long nowMs) {
        return !failures.containsKey(address)
                || nowMs >= failures.get(address).retryAtMs()
                        && questions.values().stream()
                                .noneMatch(question -> question.address().equals(address));
    }

    /** Only the first failure makes the node suspect. Checking it stops all payouts, and customers choose addresses. */
    private void onFailure(final String address, final String message, final long nowMs) {
        final int before = failures.containsKey(address) ? failures.get(address).count() : 0;
        failures.put(address, new Failure(before + 1, nowMs + (retryMs << Math.min(before, MAX_DOUBLINGS)), message));
        if (before == 0) {
            transfers.recheck(message);
        }
    }

    private static long known(final Connection connection, final List<String> ids) throws SQLException {
        return Sql.number(
                connection,
                "SELECT count(*) FROM settlement_transfers WHERE tx_id = ANY (?) AND state <> 'failed'",
                (Object) ids.toArray(String[]::new));
    }

    private record Failure(int count, long retryAtMs, String message) {}

    private record Question(String address, long askedAtMs, CompletableFuture<List<NodeTransaction>> answer) {}
}
