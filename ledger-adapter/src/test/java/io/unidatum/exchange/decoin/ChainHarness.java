package io.unidatum.exchange.decoin;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.testing.Deadline;
import io.unidatum.exchange.testing.Rebinding;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Provides a private ledger database on a real PostgreSQL, and a development node over HTTP. Subclasses create the
 * agent, and tests step it manually.
 */
public abstract class ChainHarness implements AutoCloseable {
    /** Signs for all of the exchange's wallets. */
    public static final TransferSigner SIGNER = new TransferSigner(MasterSeed.of(new byte[32]));

    /** One DEC in base units. */
    public static final long DEC = 100_000_000L;

    private static final TransferSigner OUTSIDE = new TransferSigner(MasterSeed.of(new byte[17]));
    private static final KeyPath OUTSIDE_PATH = new KeyPath(KeyPath.Branch.CUSTODY, 0);
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final long TIME = 1_700_000_000L;
    private static final int POOL_SIZE = 6;

    private final HikariDataSource dataSource;
    private final DecoinDevnetContext nodeContext;
    private DecoinDevnet node;
    private DecoinNodeClient client;
    private long outsideNonce = 1_000_000_000L;

    /** Creates the database and starts the node. */
    protected ChainHarness(final DecoinDevnetContext nodeContext) throws Exception {
        this.nodeContext = nodeContext;
        final TestPostgres postgres = TestPostgres.shared();
        dataSource = postgres.dataSource(postgres.createPartitionedDatabase(), POOL_SIZE);
        startNode();
    }

    /** {@return settings of a node that makes a block every 20 ms} */
    public static DecoinDevnetContext fastNode() {
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.port = FreePorts.basePort(1);
        ctx.blockIntervalMs = 20;
        ctx.raisedStake = true;
        return ctx;
    }

    /** Returns settlement settings with short intervals and timeouts. */
    public static SettlementContext fastContext() {
        final SettlementContext ctx = new SettlementContext();
        ctx.signer = SIGNER;
        ctx.developmentFunding = true;
        ctx.blockCap = DecoinDevnetContext.RAISED_BLOCK_CAP;
        ctx.windowMs = 20;
        // Windows must stay shorter than a slow node's posts, or none would overlap on a busy machine.
        ctx.maxPacedWindowMs = 60;
        ctx.pollMs = 20;
        ctx.requestTimeoutMs = 1_000;
        ctx.inDoubtMs = 100;
        ctx.stuckAfterMs = 1_000;
        ctx.auditMs = 100;
        ctx.retryMs = 50;
        return ctx;
    }

    // The node -------------------------------------------------------------------------------------------------------

    /** Starts the node, reusing its previous port. */
    public final void startNode() throws IOException {
        node = Rebinding.whenPortIsFree(() -> DecoinDevnet.launch(nodeContext));
        if (client != null) {
            client.close();
        }
        client = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10));
    }

    public final DecoinDevnet node() {
        return node;
    }

    public final DecoinNodeClient client() {
        return client;
    }

    /** Pays an amount in base units from an external wallet, with a signed transfer. */
    public final Transfer payFromOutside(final String address, final long amount) {
        return payFromOutside(address, amount, TIME);
    }

    /** Pays with a timestamp in milliseconds. The node never serves that block, nor the address's history. */
    public final void payInMilliseconds(final String address, final long amount) {
        payFromOutside(address, amount, TimeUnit.SECONDS.toMillis(TIME));
    }

    private Transfer payFromOutside(final String address, final long amount, final long timestamp) {
        final byte[] publicKey = OUTSIDE.publicKey(OUTSIDE_PATH);
        mint(Transfer.SYSTEM, DecoinAddress.of(publicKey), amount);
        final Transfer transfer =
                new Transfer(DecoinAddress.of(publicKey), address, amount, noFee(), ++outsideNonce, timestamp);
        client.post(transfer.signedBody(publicKey, OUTSIDE.sign(OUTSIDE_PATH, transfer.signedBytes())))
                .join();
        return transfer;
    }

    /**
     * Mints funds.
     *
     * @param minter one of the senders that need no signature.
     * @param amount in base units.
     * @return the request body, so that a test can post it again.
     */
    public final String mint(final String minter, final String address, final long amount) {
        final String body = new Transfer(Transfer.SYSTEM, address, amount, noFee(), ++outsideNonce, TIME)
                .unsignedBody()
                .replace(Transfer.SYSTEM, minter);
        client.post(body).join();
        return body;
    }

    /**
     * Spends from one of the exchange's wallets without a record, as a thief with its key would. The amount is in base
     * units.
     */
    public final void spendBehindTheBack(
            final KeyPath path, final String recipient, final long amount, final long nonce) {
        final byte[] publicKey = SIGNER.publicKey(path);
        final Transfer transfer = new Transfer(DecoinAddress.of(publicKey), recipient, amount, noFee(), nonce, TIME);
        client.post(transfer.signedBody(publicKey, SIGNER.sign(path, transfer.signedBytes())))
                .join();
    }

    /** Returns an address's on-chain balance in base units. */
    public final long balance(final String address) {
        return client.balance(address).join();
    }

    private static TreeMap<String, Object> noFee() {
        return new TreeMap<>(Map.of("fee", 0L));
    }

    // Settlement -----------------------------------------------------------------------------------------------------

    /** {@return the running agent, or null if there is none} */
    public abstract SettlementAgent agent();

    /** Ends the agent as a crash would. */
    public abstract void crash();

    /** Describes the current state for failure messages. */
    protected abstract String describe();

    /** Returns the agent's health report. */
    public final Map<String, Object> health() {
        return agent().health().toMap();
    }

    /** Steps the agent until the condition holds. {@code what} describes the condition in a timeout message. */
    public final void runUntil(final String what, final BooleanSupplier condition) {
        final Deadline deadline = Deadline.after(DEADLINE);
        while (!condition.getAsBoolean()) {
            if (agent().doWork() == 0) {
                LockSupport.parkNanos(1_000_000);
            }
            if (deadline.hasPassed()) {
                throw new AssertionError("not within 30 s: " + what + "; " + describe());
            }
        }
    }

    /**
     * Whether everything in the ledger up to a sequence is settled on chain. This also queries the records, because the
     * health report can be one poll old, which is long enough to create and confirm a transfer.
     */
    protected final boolean isSettledUpTo(final long sequence) {
        final Map<String, Object> facts = health();
        return Long.valueOf(sequence).equals(facts.get("journalSequence"))
                && Long.valueOf(0).equals(facts.get("custodyDifference"))
                && Integer.valueOf(0).equals(facts.get("pendingTransfers"))
                && "RUNNING".equals(facts.get("state"))
                && number("SELECT count(*) FROM settlement_transfers WHERE state NOT IN ('confirmed', 'failed')") == 0;
    }

    // PostgreSQL -----------------------------------------------------------------------------------------------------

    public final HikariDataSource dataSource() {
        return dataSource;
    }

    public final void execute(final String sql) {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (final SQLException ex) {
            throw new AssertionError(sql, ex);
        }
    }

    /** Returns the first column of a query's rows. */
    public final List<String> column(final String sql) {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            final List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (final SQLException ex) {
            throw new AssertionError(sql, ex);
        }
    }

    /** Returns a query's first value, or null if there are no rows. */
    public final String text(final String sql) {
        final List<String> values = column(sql);
        return values.isEmpty() ? null : values.get(0);
    }

    /** Returns a query's first value as a number, or 0 if there is none. */
    public final long number(final String sql) {
        final String text = text(sql);
        return text == null ? 0 : Long.parseLong(text);
    }

    @Override
    public void close() {
        if (agent() != null) {
            crash();
        }
        client.close();
        node.close();
        dataSource.close();
    }
}
