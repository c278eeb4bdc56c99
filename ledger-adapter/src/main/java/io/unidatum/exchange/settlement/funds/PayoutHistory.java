package io.unidatum.exchange.settlement.funds;

import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.settlement.TransferService;
import io.unidatum.exchange.settlement.decoin.NodeTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private final TransferService transfers;
    private final Map<Long, Question> questions = new HashMap<>();

    PayoutHistory(final TransferService transfers) {
        this.transfers = transfers;
    }

    /** {@return true once the chain has nothing unknown for this withdrawal; asks again the next time} */
    boolean isClear(final long withdrawalId, final String address, final long nowMs) throws SQLException {
        final Question question = questions.get(withdrawalId);
        if (question == null) {
            questions.values().removeIf(old -> nowMs - old.askedAtMs() > FORGET_MS);
            if (questions.size() < MAX_QUESTIONS) {
                questions.put(withdrawalId, new Question(nowMs, transfers.node().transactions(address)));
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
            final long known = ids.isEmpty() ? 0 : transfers.database().transact(connection -> known(connection, ids));
            if (known != ids.size()) {
                transfers.stop("a wallet has sent something to " + address
                        + " that is not in the records, or has failed there: "
                        + "they are older than the chain. Run 'exchange "
                        + "settlement adopt' before withdrawal " + withdrawalId + " is paid");
            }
            return known == ids.size();
        } catch (final CompletionException ex) {
            transfers.recheck("no history of " + address + ": " + ex.getCause());
            return false;
        }
    }

    /** What was asked before the node was suspected does not count. */
    void forget() {
        questions.clear();
    }

    private static long known(final Connection connection, final List<String> ids) throws SQLException {
        return Sql.number(
                connection,
                "SELECT count(*) FROM settlement_transfers WHERE tx_id = ANY (?) AND state <> 'failed'",
                (Object) ids.toArray(String[]::new));
    }

    private record Question(long askedAtMs, CompletableFuture<List<NodeTransaction>> answer) {}
}
