package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Keeps the idempotency keys of the withdrawals that a restore has lost. A gateway would otherwise take the repetition
 * of a paid withdrawal for a new one. A lost transfer is undone on both sides, so its key is free again.
 */
public record LostKeys(Connection connection) {
    /** Of two records of one withdrawal, the one with the key counts, then a payment, and then the later one. */
    private static final String KEEP = """
            INSERT INTO lost_withdrawals AS kept
            SELECT * FROM (
              SELECT ?::bigint AS account_id, id, asset, amount, address, state, transaction, reference, reason,
                "requestId", fee, "maxFee", "beneficiaryHash", "requestedAt",
                coalesce(sequence, ?::bigint), ?::timestamptz
              FROM jsonb_to_record(?::jsonb) AS details (id bigint, asset text, amount bigint, address text,
                state smallint, transaction text, reference text, reason text, "requestId" uuid, fee bigint,
                "maxFee" bigint, "beneficiaryHash" text, "requestedAt" timestamptz, sequence bigint)) lost
            WHERE NOT EXISTS (SELECT FROM withdrawals w
              WHERE w.withdrawal_id = lost.id AND w.account_id = lost.account_id AND w.amount = lost.amount
                AND w.request_id = coalesce(lost."requestId", w.request_id))
            ON CONFLICT (account_id, withdrawal_id, asset, amount) DO UPDATE SET
              (state, transaction_id, reference, reason, request_id, fee, max_fee, beneficiary_hash, requested_at,
                sequence, changed_at)
              = (excluded.state, excluded.transaction_id, excluded.reference, excluded.reason, excluded.request_id,
                excluded.fee, excluded.max_fee, excluded.beneficiary_hash, excluded.requested_at,
                excluded.sequence, excluded.changed_at)
            WHERE (excluded.request_id IS NOT NULL, excluded.state = 2, excluded.changed_at)
              > (kept.request_id IS NOT NULL, kept.state = 2, kept.changed_at)""";

    /** Records those withdrawals among the changes that the ledger lacks. It can be repeated. */
    public void keep(final List<RecordedChange> changes) throws SQLException {
        for (final RecordedChange change : changes) {
            if (change.is(RecordedChange.WITHDRAWAL) || change.is(RecordedChange.LOST_WITHDRAWAL)) {
                Sql.change(
                        connection,
                        KEEP,
                        change.account(),
                        change.sequence(),
                        change.time(),
                        change.details().toString());
            }
        }
    }
}
