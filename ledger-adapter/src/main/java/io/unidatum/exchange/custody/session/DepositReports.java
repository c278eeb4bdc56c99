package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Doubt;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.Predicate;

/** Verifies a recorded deposit against the nodes again, with fallbacks for nodes that have pruned its block. */
final class DepositReports {
    private static final String COINS = """
            SELECT coin_id FROM network_coins
            WHERE network = ? AND spent_height IS NULL AND block_height = ? AND address = ?""";

    private final NetworkSession session;

    DepositReports(final NetworkSession session) {
        this.session = session;
    }

    boolean areUnanimous(final long height, final Arrival deposit) throws SQLException, NodeException {
        final Nodes nodes = session.nodes();
        if (nodes.haveAgreed(deposit, height)) {
            return true;
        }
        final Predicate<Block> hasIt = block -> block.arrivals().contains(deposit);
        try {
            // Do not trace a transaction that was set aside. That can take a minute, and is already retried in the
            // background.
            return nodes.confirm(height, true, hasIt)
                    || session.settings().hasTraces()
                            && !DoubtRecords.contains(session, height, deposit.transaction())
                            && isTraced(height, deposit, hasIt);
        } catch (final NodeException ex) {
            if (ex.kind() == Kind.ERROR && nodes.haveUnspent(deposit, height, coins(height, deposit))) {
                return true;
            }
            throw ex;
        }
    }

    /** Checks the traced block. Throws if a node can no longer trace the transaction, since that disproves nothing. */
    private boolean isTraced(final long height, final Arrival deposit, final Predicate<Block> hasIt)
            throws NodeException {
        for (final Block block : session.nodes().blocks(height, false)) {
            for (final Doubt doubt : block.doubts()) {
                if (doubt.transaction().equals(deposit.transaction()) && !hasIt.test(block)) {
                    throw NodeException.permanent(doubt.reason());
                }
            }
        }
        return session.nodes().confirm(height, false, hasIt);
    }

    private Set<String> coins(final long height, final Arrival deposit) throws SQLException {
        return Set.copyOf(session.list(COINS, row -> row.getString(1), height, deposit.address()));
    }
}
