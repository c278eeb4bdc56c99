package io.unidatum.exchange.decoin.recovery;

import java.util.List;

/** The SQL statements that rebuild the records from {@code settlement_adoptions}. */
final class AdoptionStatements {
    /** Fails open payouts that are not on chain, if their withdrawals have ended or were paid by another transfer. */
    static final String GIVE_UP = """
            UPDATE settlement_transfers t SET state = 'failed', failed_at = clock_timestamp(),
              detail = 'the chain does not have it, and its withdrawal has ended or was paid by another one'
            WHERE kind = 'payout' AND state IN ('prepared', 'pending', 'stuck') AND NOT tx_id = ANY (?)
              AND (EXISTS (SELECT FROM settlement_adoptions a WHERE a.adopted_at IS NULL AND a.kind = 'payout'
                  AND a.is_booked AND a.subject = t.withdrawal_id)
                OR NOT EXISTS (SELECT FROM withdrawals w WHERE w.withdrawal_id = t.withdrawal_id AND w.state = 1))""";

    /** Fails transfers that reused a nonce because the records were stale. The node cannot have accepted them. */
    private static final String FREE_NONCES = """
            UPDATE settlement_transfers t SET nonce = -transfer_id, state = 'failed',
              failed_at = coalesce(failed_at, clock_timestamp()),
              detail = 'the chain has another transfer with its nonce, ' || t.nonce
            FROM settlement_adoptions a
            WHERE a.adopted_at IS NULL AND t.sender_wallet = a.sender_wallet AND t.nonce = a.nonce
              AND t.state <> 'confirmed'""";

    /**
     * Recreates the lost batches without any trades. The trades since the backup are assigned to a new batch instead.
     */
    private static final String BATCHES = """
            INSERT INTO settlement_batches (batch_id, chain, journal_sequence, after_trade_id, last_trade_id, trades,
              merkle_root, transfers, amount, state, created_at, accepted_at, finished_at)
            SELECT subject, min(chain), min((body::jsonb #>> '{metadata, sequence}')::bigint), 0, 0, 0,
              decode(min(body::jsonb #>> '{metadata, root}'), 'hex'), count(*), sum(amount),
              CASE WHEN count(block_height) = count(*) THEN 'confirmed' ELSE 'pending' END, min(signed_at),
              max(signed_at), CASE WHEN count(block_height) = count(*) THEN clock_timestamp() END
            FROM settlement_adoptions WHERE adopted_at IS NULL AND kind = 'settlement' AND nonce IS NOT NULL
            GROUP BY subject ON CONFLICT DO NOTHING""";

    private static final String TRANSFERS = """
            INSERT INTO settlement_transfers (transfer_id, batch_id, chain, sender_wallet, recipient_wallet, amount,
              nonce, tx_id, body, state, block_height, detail, created_at, accepted_at, confirmed_at, kind, network_fee,
              withdrawal_id, recipient_address)
            SELECT id, CASE kind WHEN 'settlement' THEN subject END, chain, sender_wallet, recipient_wallet, amount,
              nonce, tx_id, body, CASE WHEN block_height IS NULL THEN 'pending' ELSE 'confirmed' END, block_height,
              'adopted', signed_at, CASE WHEN block_height IS NULL THEN clock_timestamp() ELSE signed_at END,
              CASE WHEN block_height IS NOT NULL THEN clock_timestamp() END, kind, network_fee,
              CASE WHEN kind = 'payout' THEN CASE WHEN is_booked THEN subject ELSE -id END END,
              CASE kind WHEN 'payout' THEN recipient END
            FROM (SELECT nextval('settlement_transfer_ids') AS id, a.* FROM settlement_adoptions a
              WHERE adopted_at IS NULL AND nonce IS NOT NULL ORDER BY block_height, sender_wallet, nonce) AS found""";

    private static final String REVIVE = """
            UPDATE settlement_transfers t SET
              state = CASE WHEN a.block_height IS NULL THEN 'pending' ELSE 'confirmed' END,
              block_height = a.block_height, accepted_at = coalesce(t.accepted_at, t.created_at),
              confirmed_at = CASE WHEN a.block_height IS NOT NULL THEN clock_timestamp() END, failed_at = NULL,
              detail = 'adopted: the chain has it though it had failed',
              withdrawal_id = CASE WHEN t.kind <> 'payout' THEN NULL WHEN is_booked THEN subject ELSE -transfer_id END
            FROM settlement_adoptions a WHERE a.adopted_at IS NULL AND a.nonce IS NULL AND t.tx_id = a.tx_id""";

    private static final String PAYOUTS = """
            INSERT INTO withdrawal_payouts (withdrawal_id, transfer_id, state)
            SELECT t.withdrawal_id, t.transfer_id, 'open'
            FROM settlement_transfers t JOIN settlement_adoptions a USING (tx_id)
            WHERE a.adopted_at IS NULL AND a.kind = 'payout' AND a.is_booked
            ON CONFLICT (withdrawal_id) DO UPDATE
              SET transfer_id = excluded.transfer_id, state = 'open', ended_at = NULL""";

    /**
     * Books the transfers, and takes back the external flows that were among them. The audit mistakes a transfer for
     * such a flow if the records lack its sender, or if its sender is a retired wallet.
     */
    private static final String WALLETS = """
            WITH mistaken AS (
              DELETE FROM settlement_external_flows f USING settlement_adoptions a
              WHERE a.chain = f.chain AND a.tx_id = f.tx_id RETURNING f.wallet_id, f.amount, f.counts)
            UPDATE settlement_wallets w SET confirmed = confirmed + moved.amount,
              next_nonce = greatest(next_nonce, moved.nonce + 1), updated_at = clock_timestamp()
            FROM (SELECT wallet_id, sum(amount) AS amount, max(nonce) AS nonce FROM (
                SELECT sender_wallet AS wallet_id, nonce,
                  CASE WHEN block_height IS NULL THEN 0 ELSE -amount - network_fee END AS amount
                FROM settlement_adoptions WHERE adopted_at IS NULL
                UNION ALL SELECT wallet_id, NULL, -amount FROM mistaken WHERE counts
                UNION ALL SELECT recipient_wallet, NULL, CASE WHEN block_height IS NULL THEN 0 ELSE amount END
                FROM settlement_adoptions WHERE adopted_at IS NULL AND recipient_wallet IS NOT NULL) AS each
              GROUP BY wallet_id) AS moved
            WHERE w.wallet_id = moved.wallet_id""";

    /** Marks batches as failed if their last open transfer has just been failed. */
    private static final String FINISH_BATCHES = """
            UPDATE settlement_batches b SET state = 'failed', finished_at = clock_timestamp()
            WHERE state IN ('prepared', 'pending')
              AND EXISTS (SELECT FROM settlement_transfers t WHERE t.batch_id = b.batch_id AND t.state = 'failed')
              AND NOT EXISTS (SELECT FROM settlement_transfers t WHERE t.batch_id = b.batch_id
                AND t.state IN ('prepared', 'pending', 'stuck'))""";

    /** Advances the batch id sequence past all ids found on chain. */
    private static final String NUMBERS = """
            SELECT setval('settlement_batch_ids', greatest((SELECT last_value FROM settlement_batch_ids), max(subject)))
            FROM settlement_adoptions WHERE kind = 'settlement' HAVING max(subject) IS NOT NULL""";

    private static final String ADOPTED =
            "UPDATE settlement_adoptions SET adopted_at = clock_timestamp() WHERE adopted_at IS NULL";

    /** The statements, in execution order. */
    static final List<String> ADOPT =
            List.of(FREE_NONCES, BATCHES, TRANSFERS, REVIVE, PAYOUTS, WALLETS, FINISH_BATCHES, NUMBERS, ADOPTED);

    private AdoptionStatements() {}
}
