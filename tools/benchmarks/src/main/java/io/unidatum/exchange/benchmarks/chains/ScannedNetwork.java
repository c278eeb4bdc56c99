package io.unidatum.exchange.benchmarks.chains;

import io.unidatum.exchange.custody.NetworkWatch;
import io.unidatum.exchange.custody.blocks.BlockScanner;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.session.NetworkAddresses;
import io.unidatum.exchange.custody.session.NetworkAlerts;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.custody.session.Nodes;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Exposes the ledger's block scanner to benchmarks. There is no cluster, so deposits are recorded but not credited. Not
 * thread safe.
 */
public final class ScannedNetwork {
    private final Nodes nodes;
    private final BlockScanner scanner;
    private final CustodyContext context = new CustodyContext();

    /** Creates a scanner that starts after the newest block and watches one account's deposit address. */
    public ScannedNetwork(final NetworkSettings settings, final DataSource dataSource, final int account)
            throws SQLException, NodeException {
        final NetworkAlerts alerts = new NetworkAlerts(settings.name());
        final NetworkAddresses addresses = new NetworkAddresses(settings, alerts);
        final Database database = new Database(dataSource);
        database.transact(connection -> addresses.issueAddress(connection, account));
        nodes = new Nodes(settings);
        scanner = new BlockScanner(new NetworkSession(settings, nodes, addresses, database, alerts, context));
    }

    /** Polls the nodes once, records new blocks, and returns the height that has been read. */
    public long step() throws SQLException, NodeException {
        scanner.doWork(nodes.head());
        return scanner.nextHeight() - 1;
    }

    /**
     * Returns the time in ms that the ledger would allow between the starts of two steps; 0 while the scanner is
     * behind.
     */
    public long intervalMs() {
        return scanner.isUpToDate() ? NetworkWatch.POLLS_AT_REST * context.pollMs : 0;
    }
}
