package io.unidatum.exchange.backend;

import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.signed.SignedApi;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;

/** Serves a firm's back end on the ledger adapter's status port. Thread safe. */
public final class BackEnd implements LedgerCompanion {
    private static final int THREADS = 4;
    private static final int MAX_WAITING = 256;

    private final BackEndContext context;
    private final SignedApi api;

    /** A mass of sign-ups must not hold up the gateways' requests for deposits and withdrawals. */
    private final ExecutorService pool = Daemons.pool("back-end", THREADS, MAX_WAITING);

    private volatile CommandGateway cluster;
    private volatile Diagnosis diagnosis = Diagnosis.UP;

    public BackEnd(final BackEndContext context) {
        this.context = context;
        api = new SignedApi("back_end", context.secret, "back-end");
    }

    @Override
    public String name() {
        return "backEnd";
    }

    /** The ledger's own health reports the cluster and the database, on which every request depends. */
    @Override
    public Diagnosis health() {
        return diagnosis;
    }

    @Override
    public void cluster(final CommandGateway gateway) {
        cluster = gateway;
    }

    @Override
    public void terms(final Terms terms) {
        api.terms(terms);
    }

    @Override
    public void start(final DataSource dataSource) {
        if (cluster == null) {
            diagnosis = Diagnosis.degraded("the adapter has no key for the cluster: set ADAPTER_KEY_FILE");
            return;
        }
        final Database database = new Database(dataSource);
        final Changes changes = new Changes(cluster, database, context.timeout);
        final Accounts accounts = new Accounts(database, changes);
        api.start(new Requests(accounts, new Keys(database, changes, accounts, context.keySecrets)));
    }

    @Override
    public void serve(final StatusServer server) {
        server.handle(Operation.ROOT, api, pool);
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
