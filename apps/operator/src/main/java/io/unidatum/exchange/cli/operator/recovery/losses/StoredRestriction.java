package io.unidatum.exchange.cli.operator.recovery.losses;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The restrictions that only PostgreSQL stores. Each has a query for the replaced database, which may be that of an
 * earlier release, and applies a row of that query to the restored one. Extracts store the constants' names.
 */
enum StoredRestriction {
    WITHDRAWAL_STOP("withdrawal_stops", Statements.stops("withdrawal_stops", "s.reason", "author"), Statements.STOP),
    REFUSED_WITHDRAWAL(
            "withdrawal_checks",
            Statements.stops("(SELECT * FROM withdrawal_checks WHERE state = 'refused')", "s.reason", "decided_by"),
            Statements.STOP),
    REJECTED_WITHDRAWAL(
            "held_items",
            Statements.stops(Statements.REJECTED, "'rejected by the operator'", "approved_by"),
            Statements.STOP),
    WITHDRAWAL_REPORT("withdrawal_reports", Statements.REPORTS, Statements.REPORT),
    WEBHOOKS("webhooks.endpoint", Statements.WEBHOOKS, Statements.RESTRICT_WEBHOOKS),
    /** The ledger may lack the revocation of such a key. The comparison of {@link CustomerKeys} then revokes it. */
    ENDED_KEY("people.market_key", Statements.ENDED_KEYS, Statements.END_KEY),
    PAUSE("withdrawal_pauses", Statements.PAUSES, null) {
        @Override
        List<String> apply(final Connection restored, final JsonNode row) throws SQLException {
            final String asset = row.path("asset").asText();
            final Long account = row.hasNonNull("account") ? row.get("account").asLong() : null;
            final BigDecimal shortfall = new BigDecimal(row.path("shortfall").asText());
            return WithdrawalPauses.pause(restored, asset, shortfall, account)
                    ? List.of("Withdrawals of " + asset + " are paused again")
                    : List.of();
        }
    };

    private final String table;
    private final String query;
    private final String statement;

    StoredRestriction(final String table, final String query, final String statement) {
        this.table = table;
        this.query = query;
        this.statement = statement;
    }

    boolean existsIn(final Connection database) throws SQLException {
        return ChangeQueries.hasTable(database, table);
    }

    /** Returns the query for the columns {@code kind} and {@code details}. The backup ends at the given sequence. */
    String query(final long after) {
        return "SELECT '%s' AS kind, to_jsonb(stored) AS details FROM (%s) stored"
                .formatted(name(), query.formatted(after));
    }

    /** Applies a row, and describes each change. */
    List<String> apply(final Connection restored, final JsonNode row) throws SQLException {
        return Sql.list(restored, statement, result -> result.getString(1), row.toString());
    }

    private static final class Statements {
        static final String REJECTED = """
                (SELECT CASE kind WHEN 'withdrawal' THEN item::bigint END AS withdrawal_id, approved_by FROM held_items
                  WHERE state = 'rejected')""";
        static final String REPORTS = """
                SELECT withdrawal_id, account_id, amount, r.reference, author, reported_at
                FROM withdrawal_reports r JOIN withdrawals USING (withdrawal_id) WHERE state = 1""";
        static final String STOP = """
                INSERT INTO withdrawal_stops (withdrawal_id, reason, author)
                SELECT withdrawal_id, lost.reason, author FROM jsonb_to_record(?::jsonb)
                    AS lost (withdrawal_id bigint, account_id bigint, amount bigint, reason text, author text)
                  JOIN withdrawals USING (withdrawal_id, account_id, amount) WHERE state = 1
                ON CONFLICT DO NOTHING RETURNING format('Withdrawal %s is stopped again', withdrawal_id)""";
        static final String REPORT = """
                INSERT INTO withdrawal_reports (withdrawal_id, reference, author, reported_at)
                SELECT withdrawal_id, lost.reference, author, reported_at FROM jsonb_to_record(?::jsonb) AS lost
                    (withdrawal_id bigint, account_id bigint, amount bigint, reference text, author text,
                    reported_at timestamptz)
                  JOIN withdrawals USING (withdrawal_id, account_id, amount) WHERE state = 1
                ON CONFLICT DO NOTHING RETURNING format('Withdrawal %s is reported as paid again', withdrawal_id)""";

        /** The URL is left out, because it may contain a token. */
        static final String WEBHOOKS = """
                SELECT pg_sequence_last_value(pg_get_serial_sequence('webhooks.endpoint', 'webhook_id')) AS last_id,
                  ARRAY(SELECT to_jsonb(e) FROM (SELECT webhook_id, status, api_key_id::text, key_generation,
                    request_id FROM webhooks.endpoint) e) AS endpoints""";

        /** The restored database may have given a lost id to a new webhook, which has another request id. */
        static final String RESTRICT_WEBHOOKS = """
                WITH saved AS (SELECT * FROM jsonb_to_record(?::jsonb) AS saved (last_id bigint, endpoints jsonb)),
                lost AS (SELECT lost.* FROM saved, jsonb_to_recordset(endpoints) AS lost
                  (webhook_id bigint, status text, api_key_id bigint, key_generation integer, request_id uuid)),
                deleted AS (
                  DELETE FROM webhooks.endpoint e WHERE webhook_id <= (SELECT last_id FROM saved)
                    AND NOT EXISTS (SELECT FROM lost WHERE lost.webhook_id = e.webhook_id)
                  RETURNING webhook_id, account_id, 'deleted' AS status),
                stopped AS (
                  UPDATE webhooks.endpoint e
                  SET status = CASE lost.status WHEN 'paused' THEN 'paused' ELSE 'disabled' END,
                    last_error = CASE lost.status WHEN 'paused' THEN last_error
                      ELSE 'a restore has lost its last change: resume it' END
                  FROM lost WHERE (lost.webhook_id, lost.request_id) = (e.webhook_id, e.request_id)
                    AND e.status = 'active' AND (lost.status, lost.api_key_id, lost.key_generation)
                      <> (e.status, e.api_key_id, e.key_generation)
                  RETURNING e.webhook_id, account_id, e.status)
                SELECT format('Webhook %s of account %s is %s again', webhook_id, account_id, status)
                FROM (TABLE deleted UNION ALL TABLE stopped ORDER BY webhook_id) changed""";

        /** A key's id is used again once the key has ended. PostgreSQL is backed up some time before the nodes. */
        static final String ENDED_KEYS = """
                SELECT key_id::text, generation - (ended_at IS NULL)::integer AS ended_generation FROM people.market_key
                WHERE greatest(created_at, ended_at) > (SELECT coalesce(max(occurred_at), '-infinity')
                  FROM admin_audit WHERE sequence <= %s) - interval '1 day'""";

        static final String END_KEY = """
                WITH ended AS (
                  UPDATE people.market_key k SET ended_at = now(), token_hash = NULL
                  FROM jsonb_to_record(?::jsonb) AS lost (key_id bigint, ended_generation bigint)
                  WHERE k.key_id = lost.key_id AND generation <= ended_generation AND ended_at IS NULL)
                SELECT '' WHERE false""";
        static final String PAUSES = """
                SELECT asset, shortfall::text, to_jsonb(p) -> 'account_id' AS account
                FROM withdrawal_pauses_open p WHERE shortfall > 0""";

        /** Returns the query for the open withdrawals that have a row in a source, which it calls {@code s}. */
        static String stops(final String source, final String reason, final String author) {
            final String query = """
                    SELECT withdrawal_id, w.account_id, w.amount, %s AS reason, %s AS author
                    FROM %s s JOIN withdrawals w USING (withdrawal_id) WHERE w.state = 1""";
            return query.formatted(reason, author, source);
        }
    }
}
