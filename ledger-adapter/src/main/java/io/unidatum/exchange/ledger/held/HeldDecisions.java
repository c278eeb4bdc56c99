package io.unidatum.exchange.ledger.held;

import io.unidatum.exchange.ledger.held.HeldItem.Kind;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Records operators' decisions on held items. One operator proposes a decision, and a second must approve it. */
public final class HeldDecisions {
    private static final String IS_RECENT = "proposed_at > clock_timestamp() - interval '1 day'";
    private static final String OPEN = """
            SELECT held_id, kind,
              concat_ws(' ', kind, item, 'of ' || concat(trim_scale(decimal8(amount)) || ' ') || asset,
                'for account ' || account_id, 'on ' || network),
              reason, detail, utc_text(held_at), CASE WHEN %s THEN proposal END, proposed_by
            FROM held_items_open\s""".formatted(IS_RECENT);
    private static final String APPROVE = """
            UPDATE held_items SET state = proposal, approved_by = ?, approved_at = clock_timestamp(),
              note = concat_ws('; ', note, nullif(nullif(?, ''), note))
            WHERE held_id = ? AND state = 'held' AND proposal = ? AND proposed_by <> ? AND\s""" + IS_RECENT;
    private static final String PROPOSE = """
            UPDATE held_items SET proposal = ?, proposed_by = ?, proposed_at = clock_timestamp(), note = nullif(?, ''),
              approved_by = NULL, approved_at = NULL
            WHERE held_id = ? AND state = 'held'""";

    private HeldDecisions() {}

    /**
     * An item that is held.
     *
     * @param proposal the decision proposed within the last day; null if there is none.
     */
    public record Entry(
            long number,
            Kind kind,
            String subject,
            String reason,
            String detail,
            String since,
            State proposal,
            String proposedBy) {}

    /** The result of an operator's decision. */
    public enum Outcome {
        PROPOSED,
        DECIDED,
        NOT_HELD
    }

    /** Lists up to 1,000 items. Blocks come last, since third parties can cause any number of them to be held. */
    public static List<Entry> list(final Connection connection) throws SQLException {
        return Sql.list(
                connection, OPEN + "ORDER BY kind <> 'pause', kind = 'block', held_id LIMIT 1000", HeldDecisions::read);
    }

    public static Optional<Entry> find(final Connection connection, final long number) throws SQLException {
        return Optional.ofNullable(Sql.find(connection, OPEN + "WHERE held_id = ?", HeldDecisions::read, number));
    }

    /** Approves another operator's proposal of this decision, or else proposes it. */
    public static Outcome decide(
            final Connection connection,
            final long number,
            final State decision,
            final String operator,
            final String note)
            throws SQLException {
        if (Sql.change(connection, APPROVE, operator, note, number, decision.text(), operator) > 0) {
            return Outcome.DECIDED;
        }
        return Sql.change(connection, PROPOSE, decision.text(), operator, note, number) > 0
                ? Outcome.PROPOSED
                : Outcome.NOT_HELD;
    }

    private static Entry read(final ResultSet row) throws SQLException {
        final String proposal = row.getString(7);
        return new Entry(
                row.getLong(1),
                Kind.valueOf(row.getString(2).toUpperCase(Locale.ROOT)),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                proposal == null ? null : State.of(proposal),
                proposal == null ? null : row.getString(8));
    }
}
