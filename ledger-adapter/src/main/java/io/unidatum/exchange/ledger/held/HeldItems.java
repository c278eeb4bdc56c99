package io.unidatum.exchange.ledger.held;

import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds and clears items. The component that holds an item also retries it, and carries out the decision that
 * {@link HeldDecisions} records.
 */
public final class HeldItems {
    /**
     * An SQL condition that is true if an item is not held, or if its next retry is due. It refers to the item's
     * {@code held_items} row as {@code h}, which may be null in an outer join. Its parameter is the initial retry delay
     * in ms. The delay doubles with each attempt, up to 64 times that value.
     */
    public static final String IS_DUE = """
            (h.state IS DISTINCT FROM 'held'
              OR h.checked_at + ? * 2 ^ least(h.attempts - 1, 6) * interval '1 ms' <= clock_timestamp())""";

    private static final Logger LOGGER = LoggerFactory.getLogger(HeldItems.class);
    private static final String OF_ITEM = " WHERE kind = ? AND item = ?";

    /**
     * Updates an item that is already held. If the reason has changed, any decision that an operator has proposed is
     * discarded, because it was based on the old reason.
     */
    private static final String RENEW = """
            UPDATE held_items SET proposal = CASE WHEN reason = ? THEN proposal END, reason = ?, detail = ?, amount = ?,
              attempts = attempts + 1, checked_at = clock_timestamp()
            WHERE kind = ? AND item = ? AND state = 'held'""";

    private static final String INSERT = """
            INSERT INTO held_items (kind, item, network, account_id, asset, amount, reason, detail)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (kind, item) DO NOTHING""";
    private static final String REOPEN = """
            UPDATE held_items SET state = 'held', proposal = NULL, attempts = 0
            WHERE kind = ? AND item = ? AND state = 'released'""";

    private HeldItems() {}

    /**
     * Holds an item, or updates why it is held. An item that operators have decided on stays as it is.
     *
     * @param reason the text shown to the customer, which must not identify a node or another customer.
     * @param detail the text shown to operators.
     */
    public static void hold(final Connection connection, final HeldItem item, final String reason, final String detail)
            throws SQLException {
        final String kind = item.kind().text();
        // The detail may quote a node. PostgreSQL rejects NUL, and terminals interpret other control characters.
        final String plain = detail.replaceAll("\\p{Cc}", " ");
        if (Sql.change(connection, RENEW, reason, reason, plain, item.amount(), kind, item.id()) > 0) {
            return;
        }
        final int added = Sql.change(
                connection,
                INSERT,
                kind,
                item.id(),
                item.network(),
                item.account(),
                item.asset(),
                item.amount(),
                reason,
                plain);
        if (added > 0) {
            LOGGER.warn("event=item_held kind={} id={} reason=\"{}: {}\"", kind, item.id(), reason, plain);
        }
    }

    /** Holds an item again after its release could not be executed. It then needs a new decision. */
    public static boolean reopen(final Connection connection, final HeldItem item) throws SQLException {
        return Sql.change(connection, REOPEN, item.kind().text(), item.id()) > 0;
    }

    /** Clears a hold whose cause is resolved. Returns false if there is none, or operators have decided meanwhile. */
    public static boolean clear(final Connection connection, final HeldItem item) throws SQLException {
        final String delete = "DELETE FROM held_items" + OF_ITEM + " AND state = 'held'";
        final boolean isCleared = Sql.change(connection, delete, item.kind().text(), item.id()) > 0;
        if (isCleared) {
            LOGGER.info("event=item_cleared kind={} id={}", item.kind().text(), item.id());
        }
        return isCleared;
    }

    /** Returns an item's state; empty if it was never held or was cleared. */
    public static Optional<State> state(final Connection connection, final HeldItem item) throws SQLException {
        return Optional.ofNullable(Sql.find(
                connection,
                "SELECT state FROM held_items" + OF_ITEM,
                row -> State.of(row.getString(1)),
                item.kind().text(),
                item.id()));
    }
}
