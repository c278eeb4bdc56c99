package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.decoin.MissingNodeWatch;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.trial.NodeChecks;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import javax.sql.DataSource;

/** Checks that the DeCoin node behaves as settlement requires. */
record DecoinCheck(Findings findings) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String UNDEFINED_TABLE = "42P01";

    void run(final URI url) {
        try (DecoinNodeClient node = new DecoinNodeClient(url, TIMEOUT)) {
            new NodeChecks(node, findings::report).run();
        } catch (final CompletionException ex) {
            findings.fail("DeCoin", url + " does not answer: start the node, or correct DECOIN_NODE_URL");
        }
    }

    /** Checks that an exchange which names no node has no DEC to settle. */
    void runWithoutNode(final DataSource ledger) {
        try {
            if (MissingNodeWatch.holdsDec(ledger)) {
                findings.fail("DeCoin", MissingNodeWatch.PROBLEM);
            }
        } catch (final SQLException ex) {
            // A new exchange has no tables yet.
            if (!UNDEFINED_TABLE.equals(ex.getSQLState())) {
                findings.warn("DeCoin", "DECOIN_NODE_URL is not set, and it is unknown whether the exchange holds DEC");
            }
        }
    }
}
