package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;

/**
 * Decides when a withdrawal whose transfer has failed may be paid again or refunded. The signed transfer stays valid
 * until one with a higher nonce of its wallet is mined, and whoever has seen it can post it again until then.
 */
record RefusedPayouts(TransferService transfers, long retryMs) {
    /** The wallet's other transfers were accepted between these attempts, so the node objects to this payment. */
    private static final int HOLD_AFTER_ATTEMPTS = 3;

    /** Finds the sender of the last attempt, unless a later transfer of it is mined or its chain was abandoned. */
    private static final String STILL_VALID = """
            SELECT t.sender_wallet FROM withdrawal_payouts p CROSS JOIN LATERAL (SELECT * FROM settlement_transfers s
                WHERE s.transfer_id = p.transfer_id OFFSET 0) t
            WHERE p.withdrawal_id = ? AND t.chain = ? AND t.nonce >= 0 AND NOT EXISTS (
              SELECT FROM settlement_transfers c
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

    /** Whether the failed transfer can no longer be mined. If it can, has its wallet make a conflicting one. */
    boolean isSuperseded(final long withdrawalId, final long account, final long amount) throws SQLException {
        final Integer wallet = transfers
                .database()
                .byIndex(connection ->
                        Sql.find(connection, STILL_VALID, row -> row.getInt(1), withdrawalId, transfers.chain()));
        if (wallet == null) {
            return true;
        }
        if (transfers.isRetired(wallet)) {
            // Draining it makes the conflicting transfer, unless a thief has emptied it. Nothing refills it then.
            return transfers.onChain(wallet) < amount;
        }
        transfers.advanceNonce(wallet, account);
        return false;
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
