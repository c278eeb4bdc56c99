package io.unidatum.exchange.benchmarks.settlement;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.engine.TradeFlow;
import io.unidatum.exchange.benchmarks.ledger.FrameStore;
import io.unidatum.exchange.benchmarks.ledger.StepTimes;
import io.unidatum.exchange.decoin.CustodyMode;
import io.unidatum.exchange.decoin.Settlement;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.SettlementHealth;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** An exchange with its own database, ready to trade and to settle on the node at {@code NODE_URL}. */
final class TestExchange implements AutoCloseable {
    static final int FLOAT = 1_000_000;

    private static final String DATABASE = "settlement";
    private static final long DEADLINE_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final String HELD = """
            SELECT w.address, (SELECT coalesce(sum(b.available + b.held), 0)
              FROM balances b JOIN assets a USING (asset_id)
              WHERE a.name = 'DEC' AND b.account_id <> 3 AND w.kind_index = CASE c.custody_mode
                WHEN 'pooled' THEN mod(b.account_id, c.custody_wallets) ELSE b.account_id END)
            FROM settlement_wallets w, settlement_control c WHERE w.kind = 'custody'""";

    private final BenchmarkPostgres postgres;
    private final DecoinNodeClient client;
    private final TradeFlow flow;
    private final LedgerAdapter adapter;
    private long lastTrade;

    TestExchange(final BenchmarkPostgres postgres, final CustodyMode mode, final int accounts, final Settings settings)
            throws SQLException {
        this.postgres = postgres;
        postgres.createDatabase(DATABASE);
        final URI node = URI.create(settings.word("NODE_URL", ""));
        client = new DecoinNodeClient(node, Duration.ofSeconds(30));
        final FrameStore journal = new FrameStore(true);
        flow = new TradeFlow(journal, accounts, settings.number("SEED", 1, 0));
        flow.open(FLOAT);
        final SettlementContext settlementContext = new SettlementContext();
        settlementContext.nodeUrl = node;
        settlementContext.signer = new TransferSigner(MasterSeed.of(new byte[32]));
        settlementContext.developmentFunding = true;
        settlementContext.custodyMode = mode;
        settlementContext.blockCap = DecoinDevnetContext.RAISED_BLOCK_CAP;
        settlementContext.custodyWallets = settings.count("WALLETS", settlementContext.custodyWallets, 1);
        final LedgerContext ledgerContext = new LedgerContext();
        ledgerContext.members = MemberEndpoints.parse("127.0.0.1", 9000);
        ledgerContext.statusPort = 0;
        ledgerContext.postgres.port = postgres.port();
        ledgerContext.postgres.database = DATABASE;
        ledgerContext.postgres.user = "postgres";
        ledgerContext.companions.add(new Settlement(settlementContext));
        adapter = journal.launch(ledgerContext, new StepTimes());
        awaitSettled();
    }

    /** Generates trades at a fixed rate. */
    void trade(final int perSecond, final int seconds) {
        final long startNs = System.nanoTime();
        final long total = (long) perSecond * seconds;
        long done = 0;
        while (done < total) {
            final long due =
                    Math.min(total, (System.nanoTime() - startNs) * perSecond / TimeUnit.SECONDS.toNanos(1) + 1);
            for (; done < due; done++) {
                flow.trade();
                lastTrade++;
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }

    /** Waits until everything is in the ledger and confirmed on chain. */
    void awaitSettled() {
        final long startNs = System.nanoTime();
        while (!isSettled()) {
            if (System.nanoTime() - startNs > DEADLINE_NS) {
                throw new IllegalStateException("not settled within 3 minutes: " + adapter.health());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Returns the id of the last trade, which the ledger may not have yet. Ids count from 1. */
    long lastTrade() {
        return lastTrade;
    }

    /** Adds the settlement latencies of the trades after the given id. */
    void addDelays(final Delays delays, final long afterTrade) throws SQLException {
        try (Connection connection = connect()) {
            delays.read(connection, afterTrade);
        }
    }

    long number(final String sql) throws SQLException {
        try (Connection connection = connect()) {
            return Sql.number(connection, sql);
        }
    }

    /** Sums the absolute differences between the custody wallets' on-chain and ledger balances, in base units. */
    long custodyDifference() throws SQLException {
        long difference = 0;
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(HELD)) {
            while (rows.next()) {
                final long onChain = client.balance(rows.getString(1)).join();
                difference += Math.abs(onChain - rows.getLong(2));
            }
        }
        return difference;
    }

    @Override
    public void close() {
        adapter.close();
        client.close();
    }

    private boolean isSettled() {
        return adapter.health().sections().get(SettlementHealth.SECTION) instanceof SettlementHealth decoin
                && decoin.progress() != null
                && decoin.progress().journalSequence() == flow.sequence()
                && decoin.progress().custodyDifference() == 0
                && decoin.progress().pendingTransfers() == 0;
    }

    private Connection connect() throws SQLException {
        return postgres.connect(DATABASE);
    }
}
