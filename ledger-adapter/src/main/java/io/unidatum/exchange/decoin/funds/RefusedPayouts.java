package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Decides when a withdrawal whose transfer has failed may be paid again or refunded. The signed transfer stays valid
 * until one with a higher nonce of its wallet is mined, and whoever has seen it can post it again until then.
 */
record RefusedPayouts(TransferService transfers, long retryMs) {
    /** The wallet's other transfers were accepted between these attempts, so the node objects to this payment. */
    private static final int HOLD_AFTER_ATTEMPTS = 3;

    /**
     * Finds the sender of the last attempt, unless a later transfer of it is mined, its chain was abandoned, or it has
     * left the transfer's address empty and moved to another seed.
     */
    private static final String STILL_VALID = """
            SELECT t.sender_wallet FROM withdrawal_payouts p CROSS JOIN LATERAL (SELECT * FROM settlement_transfers s
                WHERE s.transfer_id = p.transfer_id OFFSET 0) t
            WHERE p.withdrawal_id = ? AND t.chain = ? AND t.nonce >= 0
              AND strpos(t.body, (SELECT address FROM settlement_wallets WHERE wallet_id = t.sender_wallet)) > 0
              AND NOT EXISTS (SELECT FROM settlement_transfers c
                WHERE c.sender_wallet = t.sender_wallet AND c.nonce > t.nonce AND c.state = 'confirmed' OFFSET 0)""";

    private static final String IS_DUE =
            "SELECT coalesce((SELECT %s FROM held_items h WHERE kind = 'withdrawal' AND item = ?), true)"
                    .formatted(HeldItems.IS_DUE);

    private static final String REFUSAL = """
            SELECT coalesce(t.detail, '') FROM withdrawal_payouts p JOIN settlement_transfers t USING (transfer_id)
            WHERE p.withdrawal_id = ?""";

    static boolean isRefusedForGood(final int attempts) {
        return attempts >= HOLD_AFTER_ATTEMPTS;
    }

    /**
     * Has the wallet of a failed transfer make a conflicting one, if that is still needed.
     *
     * @return what the withdrawal waits for; empty once the failed transfer can no longer be mined.
     */
    Optional<String> supersede(final long withdrawalId, final long account, final long amount) throws SQLException {
        final Integer wallet = transfers
                .database()
                .byIndex(connection ->
                        Sql.find(connection, STILL_VALID, row -> row.getInt(1), withdrawalId, transfers.chain()));
        if (wallet == null) {
            return Optional.empty();
        }
        if (transfers.isRetired(wallet)) {
            // Draining it makes the conflicting transfer, unless a thief has emptied it. Nothing refills it then.
            return transfers.onChain(wallet) < amount
                    ? Optional.empty()
                    : Optional.of("wallet " + wallet + " of a retired seed is drained");
        }
        transfers.advanceNonce(wallet, account);
        return Optional.of("a later transfer of wallet " + wallet + " is mined");
    }

    boolean isRetryDue(final HeldItem item) throws SQLException {
        return transfers.database().byIndex(connection -> Sql.is(connection, IS_DUE, retryMs, item.id()));
    }

    /** Holds the withdrawal, and delays the attempt after this one. The hold ends with the withdrawal. */
    void hold(final HeldItem item) throws SQLException {
        transfers.database().change(connection -> {
            final String refusal = Sql.find(connection, REFUSAL, row -> row.getString(1), Long.parseLong(item.id()));
            HeldItems.reopen(connection, item);
            HeldItems.hold(connection, item, "the network refuses the payment", refusal);
        });
    }
}
