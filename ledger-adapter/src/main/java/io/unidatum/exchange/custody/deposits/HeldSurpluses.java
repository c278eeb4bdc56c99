package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;

/**
 * Lists deposit addresses that have more than was recorded as held items, while transactions are set aside. A release
 * restarts the retries of those transactions, and a rejection ends the alert until more arrives. Neither credits
 * anything.
 */
public final class HeldSurpluses {
    private static final String ANY_OPEN =
            "SELECT FROM held_items WHERE network = ? AND kind = 'block' AND state IN ('held', 'released') LIMIT 1";

    private static final String RELEASE = """
            WITH released AS (UPDATE held_items SET state = 'held', proposal = NULL
              WHERE network = ? AND kind = 'block' AND state = 'released' RETURNING network)
            UPDATE network_doubts SET attempts = 0, retry_at = clock_timestamp()
            WHERE dismissed_by IS NULL AND network IN (SELECT network FROM released)""";

    /** Items without an account are whole blocks, which earlier versions held. */
    private static final String CLEAR = """
            DELETE FROM held_items h WHERE network = ? AND kind = 'block' AND state = 'held' AND (account_id IS NULL
              OR NOT EXISTS (SELECT FROM network_doubts d WHERE d.network = h.network AND d.dismissed_by IS NULL))""";

    /** A rejection covers neither what arrives later, nor a part that has been explained since. */
    private static final String OUTGROWN =
            "DELETE FROM held_items WHERE kind = 'block' AND item = ? AND state = 'rejected' AND amount <= ?";

    private static final String SHRINK = """
            UPDATE held_items SET amount = least(amount, ?), checked_at = clock_timestamp()
            WHERE kind = 'block' AND item = ? AND state = 'rejected'""";

    private HeldSurpluses() {}

    /** Carries out releases, and clears the items once no transaction is set aside. */
    public static void update(final NetworkSession session) throws SQLException {
        if (!session.hasAny(ANY_OPEN)) {
            return;
        }
        session.database().change(connection -> {
            for (final String statement : List.of(RELEASE, CLEAR)) {
                Sql.change(connection, statement, session.name());
            }
        });
    }

    /** Records an address's surplus, in units of 10<sup>-8</sup>. Less than the minimum deposit is not held. */
    static void record(final NetworkSession session, final long account, final NetworkAsset asset, final long surplus)
            throws SQLException {
        final String id = session.name() + ":" + account + ":" + asset.asset();
        final HeldItem item = new HeldItem(HeldItem.Kind.BLOCK, id, session.name(), account, asset.asset(), surplus);
        final String address = session.own().deposit(Math.toIntExact(account));
        final String detail = address + " of account " + account + " has more " + asset.asset() + " than was recorded";
        session.database().change(connection -> {
            Sql.change(connection, OUTGROWN, id, surplus - asset.minimumAmount());
            Sql.change(connection, SHRINK, surplus, id);
            if (surplus < asset.minimumAmount()) {
                HeldItems.clear(connection, item);
            } else {
                HeldItems.hold(connection, item, "a transaction that is set aside may be a deposit", detail);
            }
        });
    }
}
