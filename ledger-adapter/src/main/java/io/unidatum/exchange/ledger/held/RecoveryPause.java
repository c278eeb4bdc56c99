package io.unidatum.exchange.ledger.held;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/**
 * The causes for which a recovery pauses all assets: a payment that the lost events have recorded could be made again.
 * Such a pause is a held item without an asset, and ends like any other pause.
 */
public enum RecoveryPause {
    RESTORE("the nodes were restored"),
    TAKE_OVER("the second site has taken over"),
    UNREPAIRED("lost changes are not repaired");

    private static final String REASON = "all withdrawals are paused";
    private static final String INSERT = "INSERT INTO held_items (kind, item, reason, detail)"
            + " VALUES ('pause', 'after event ' || ?, '" + REASON + "', ?) ON CONFLICT (kind, item)"
            + " DO UPDATE SET detail = ";

    /**
     * Begins the pause at a gap in the journal, unless a takeover has begun it. Its parameters are the last sequence
     * before the gap, and the {@link #detail()} of {@link #RESTORE}. It always affects one row, as the ledger's writer
     * requires.
     */
    public static final String AT_GAP = INSERT + "held_items.detail";

    private static final String LATEST = """
            SELECT held_at FROM held_items
            WHERE held_id = (SELECT max(held_id) FROM held_items_open WHERE kind = 'pause' AND asset IS NULL)
              AND detail = ?""";

    private final String cause;

    RecoveryPause(final String cause) {
        this.cause = cause;
    }

    /** Whether all assets are paused. */
    public static boolean isInForce(final Connection connection) throws SQLException {
        return Sql.is(connection, "SELECT EXISTS (SELECT FROM payment_hold)");
    }

    /**
     * Begins the pause of a takeover, or corrects the cause of the pause that the journal's gap has begun. A pause that
     * was released stays released.
     *
     * @param sequence the last sequence of the first site.
     */
    public static void beginTakeOver(final Connection connection, final long sequence) throws SQLException {
        Sql.change(connection, INSERT + "excluded.detail", sequence, TAKE_OVER.detail());
    }

    /** Begins a pause for lost changes, unless all assets are already paused. */
    public static void beginUnrepaired(final Connection connection) throws SQLException {
        if (!isInForce(connection)) {
            HeldItems.hold(connection, HeldItem.pauseOfAll("since " + Instant.now()), REASON, UNREPAIRED.detail());
        }
    }

    /** Returns when the newest pause of all assets began, if that pause is in force and has this cause. */
    public Optional<Instant> since(final Connection connection) throws SQLException {
        return Optional.ofNullable(
                Sql.find(connection, LATEST, row -> row.getTimestamp(1).toInstant(), detail()));
    }

    /** Returns the description for operators. It is stored with the item and identifies the cause. */
    public String detail() {
        return REASON + ", because " + cause;
    }
}
