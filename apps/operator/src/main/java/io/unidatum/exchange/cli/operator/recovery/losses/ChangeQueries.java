package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.protocol.Actors;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** The queries that extract from a whole database what a recovery compares. */
final class ChangeQueries {
    /** Selects the assets whose withdrawals the exchange has paid on a chain. */
    static final String CHAIN_ASSETS = """
            SELECT asset_id FROM network_payouts JOIN withdrawals USING (withdrawal_id)
            UNION SELECT asset_id FROM assets WHERE name = 'DEC' AND EXISTS (SELECT FROM settlement_control)""";

    /** Whether a row of {@code admin_audit} is a restriction that a recovery has sent. */
    static final String IS_REPAIR =
            "starts_with(encode(uuid_send(request_id), 'hex'), '%x')".formatted(RecordedChange.REPAIR_REQUESTS);

    /** Whether a row of {@code admin_audit} comes from anybody but a firm's back end, which overrules no operator. */
    static final String IS_NOT_BACK_ENDS = "actor <> " + Actors.BACK_END;

    /** Whether a row is none of these, nor something that the exchange has done by itself. */
    static final String IS_DECISION =
            "request_id <> '00000000-0000-0000-0000-000000000000' AND NOT " + IS_REPAIR + " AND " + IS_NOT_BACK_ENDS;

    /** The author of the deposit instructions that a recovery has removed. */
    static final String RECOVERY = "(recovery)";

    /**
     * Selects the columns of {@link RecordedChange} for all that has happened after the sequence {@code %1$s}. It
     * leaves out the events whose loss is harmless, those that the exchange repeats by itself, and a halt that came
     * with other events, as that of all markets does. Newer columns are read as JSON, because the database of an
     * earlier release lacks them.
     */
    private static final String EVENTS = """
            WITH chain_assets AS (%2$s)
            SELECT sequence, occurred_at, event, account_id, details || jsonb_build_object('isRepair', %3$s) AS details
            FROM admin_audit a WHERE sequence > %1$s
              AND event NOT IN ('GenesisApplied', 'StateHashRecorded', 'ConnectionChanged', 'DeadManTimerSet',
                'MakerProtectionChanged', 'FeeTierEarned', 'JournalSpaceChanged', 'SubAccountChanged')
              AND (event <> 'BackEndChanged' OR details ->> 'change' = 'OPENED')
              AND (request_id <> '00000000-0000-0000-0000-000000000000'
                OR event NOT IN ('InstrumentStatusChanged', 'ListingChanged'))
              AND (event <> 'InstrumentStatusChanged' OR details ->> 'status' <> 'HALTED'
                OR NOT EXISTS (SELECT FROM admin_audit b
                  WHERE b.sequence > %1$s AND b.sequence <> a.sequence AND b.request_id = a.request_id))
            UNION ALL
            (SELECT sequence, occurred_at, 'AllHalted', NULL, '{}' FROM admin_audit
              WHERE sequence > %1$s AND event = 'InstrumentStatusChanged'
                AND NOT EXISTS (SELECT FROM instruments WHERE status <> 2 OR status_until IS NOT NULL)
              ORDER BY sequence DESC LIMIT 1)
            UNION ALL
            SELECT sequence, credited_at, 'Deposit', account_id, jsonb_build_object(
              'id', encode(deposit_id, 'hex'), 'assetId', asset_id, 'amount', amount::text,
              'reference', to_jsonb(d) ->> 'reference',
              'onChain', EXISTS (SELECT FROM chain_deposits c WHERE c.tx_id = encode(d.deposit_id, 'hex'))
                OR EXISTS (SELECT FROM network_deposits n WHERE n.deposit_id = d.deposit_id))
            FROM deposits d WHERE sequence > %1$s
            UNION ALL
            SELECT coalesce(ended_sequence, requested_sequence), coalesce(ended_at, requested_at), 'Withdrawal',
              account_id, jsonb_build_object(
                'id', withdrawal_id::text, 'assetId', asset_id, 'amount', amount::text, 'address', address,
                'state', state, 'networkFee', network_fee::text, 'transaction', encode(transaction_id, 'hex'),
                'reference', to_jsonb(w) ->> 'reference', 'reason', reason,
                'requestId', request_id, 'fee', fee::text, 'maxFee', to_jsonb(w) ->> 'max_fee',
                'requestedAt', requested_at, 'beneficiaryHash',
                encode(sha256(convert_to(coalesce(to_jsonb(w) ->> 'beneficiary', ''), 'UTF8')), 'hex'),
                'onChain', CASE state WHEN 1 THEN asset_id IN (SELECT asset_id FROM chain_assets)
                  ELSE EXISTS (SELECT FROM network_payouts p WHERE p.withdrawal_id = w.withdrawal_id)
                    OR EXISTS (SELECT FROM settlement_transfers t
                      WHERE t.withdrawal_id = w.withdrawal_id AND t.state <> 'failed') END)
            FROM withdrawals w WHERE ended_sequence > %1$s OR state = 1 AND requested_sequence > %1$s
            """;

    /** The latest deposit instructions of each asset, as a {@link RecordedChange}. */
    static final String INSTRUCTIONS = """
            SELECT DISTINCT ON (asset_id) 0::bigint, changed_at, 'DepositInstructions', NULL::bigint,
              jsonb_build_object('assetId', asset_id, 'text', text, 'isRepair', author = '%s') AS details
            FROM deposit_instruction_changes ORDER BY asset_id, change_id DESC""".formatted(RECOVERY);

    /** All withdrawals that earlier recoveries have found lost, since a backup may be older than those recoveries. */
    private static final String LOST_WITHDRAWALS = """
            SELECT 0::bigint, changed_at, 'LostWithdrawal', account_id, jsonb_build_object(
              'id', withdrawal_id::text, 'asset', asset, 'amount', amount::text, 'address', address, 'state', state,
              'transaction', transaction_id, 'reference', reference, 'reason', reason, 'requestId', request_id,
              'fee', fee::text, 'maxFee', max_fee::text, 'requestedAt', requested_at,
              'beneficiaryHash', beneficiary_hash, 'sequence', sequence::text)
            FROM lost_withdrawals""";

    private static final String WITH_NAMES = """
            SELECT sequence, occurred_at, event, account_id, details || jsonb_strip_nulls(jsonb_build_object(
              'asset', (SELECT name FROM assets WHERE asset_id = (details ->> 'assetId')::integer),
              'firm', (SELECT to_jsonb(a) ->> 'master_account' FROM accounts a WHERE a.account_id = changes.account_id),
              'market', (SELECT symbol FROM instruments WHERE instrument_id = (details ->> 'instrumentId')::bigint)))
              AS details
            FROM (%s) changes""";

    /** The hash of the row {@code a} of {@code people.withdrawal_address}. */
    static final String ADDRESS_HASH =
            "encode(sha256(convert_to(concat_ws(' ', asset, address, to_jsonb(a) ->> 'beneficiary'), 'UTF8')), 'hex')";

    /** Hashes show a change, but cannot be copied, and keep secrets and personal data out of a restore's record. */
    static final String LOGINS = """
            SELECT account AS account_id, jsonb_build_object(
              'email', encode(sha256(convert_to(email_key, 'UTF8')), 'hex'),
              'password', encode(sha256(convert_to(password_hash, 'UTF8')), 'hex'),
              'app', encode(sha256(totp_secret), 'hex'),
              'passkeys', ARRAY(SELECT encode(sha256(credential_id), 'hex') FROM people.passkey
                WHERE person_id = p.person_id ORDER BY 1),
              'codes', ARRAY(SELECT encode(sha256(code_hash), 'hex') FROM people.recovery_code
                WHERE person_id = p.person_id ORDER BY 1),
              'addresses', ARRAY(SELECT %1$s FROM people.withdrawal_address a WHERE person_id = p.person_id ORDER BY 1),
              'goodFrom', (SELECT jsonb_object_agg(%1$s, extract(epoch FROM good_from)::text)
                FROM people.withdrawal_address a WHERE person_id = p.person_id),
              'bookEnds', (SELECT extract(epoch FROM coalesce(ends_at, 'infinity'))::text FROM people.address_book
                WHERE person_id = p.person_id)) AS details
            FROM people.person p WHERE account IS NOT NULL""".formatted(ADDRESS_HASH);

    private ChangeQueries() {}

    /** Whether a database is a ledger that has the tables which {@link #changes} reads. */
    static boolean hasChanges(final Connection connection) throws SQLException {
        return hasTable(connection, "network_payouts");
    }

    /** Whether a database has the tables that {@link #LOGINS} reads, of which this is the youngest. */
    static boolean hasLogins(final Connection connection) throws SQLException {
        return hasTable(connection, "people.message");
    }

    /** Returns the query for a database's changes after a sequence. */
    static String changes(final Connection connection, final long after) throws SQLException {
        final String instructions =
                hasTable(connection, "deposit_instruction_changes") ? "UNION ALL (" + INSTRUCTIONS + ")" : "";
        final String lost = hasTable(connection, "lost_withdrawals") ? " UNION ALL " + LOST_WITHDRAWALS : "";
        return WITH_NAMES.formatted(EVENTS.formatted(after, CHAIN_ASSETS, IS_REPAIR) + instructions + lost);
    }

    static boolean hasTable(final Connection connection, final String name) throws SQLException {
        return Sql.is(connection, "SELECT to_regclass(?) IS NOT NULL", name);
    }
}
