package io.unidatum.exchange.decoin;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.LocalTransferSigner;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.ledger.TestPostgres;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.node.FreePorts;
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
 * A database of its own with the ledger's tables on a real PostgreSQL with fsync on, a development node over HTTP, and
 * an agent that subclasses make and tests step by hand.
 */
public abstract class ChainHarness implements AutoCloseable {
    /** Of all wallets of the exchange. */
    public static final TransferSigner SIGNER = new LocalTransferSigner(MasterSeed.of(new byte[32]));

    /** One DEC in base units. */
    public static final long DEC = 100_000_000L;

    private static final TransferSigner OUTSIDE = new LocalTransferSigner(MasterSeed.of(new byte[17]));
    private static final KeyPath OUTSIDE_PATH = new KeyPath(KeyPath.Branch.CUSTODY, 0);
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long TIME = 1_700_000_000L;
    private static final int POOL_SIZE = 6;

    private final HikariDataSource dataSource;
    private final DecoinDevnetContext nodeContext;
    private DecoinDevnet node;
    private DecoinNodeClient client;
    private long outsideNonce = 1_000_000_000L;

    /**
     * Makes the database and starts the node.
     *
     * @param nodeContext settings of the node.
     * @throws Exception if something does not start.
     */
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

    /** {@return settings of a settlement that waits for nothing for long} */
    public static SettlementContext fastContext() {
        final SettlementContext ctx = new SettlementContext();
        ctx.signer = SIGNER;
        ctx.developmentFunding = true;
        ctx.blockCap = DecoinDevnetContext.RAISED_BLOCK_CAP;
        ctx.windowMs = 20;
        ctx.pollMs = 20;
        ctx.requestTimeoutMs = 1_000;
        ctx.inDoubtMs = 100;
        ctx.stuckAfterMs = 1_000;
        ctx.auditMs = 100;
        ctx.retryMs = 50;
        return ctx;
    }

    // The node -------------------------------------------------------------------------------------------------------

    /**
     * Starts the node, again on the port that it had.
     *
     * @throws IOException if it does not start.
     */
    public final void startNode() throws IOException {
        node = DecoinDevnet.launch(nodeContext);
        if (client != null) {
            client.close();
        }
        client = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10));
    }

    /** {@return the node} */
    public final DecoinDevnet node() {
        return node;
    }

    /** {@return a client of the node} */
    public final DecoinNodeClient client() {
        return client;
    }

    /**
     * Money from outside, signed by whoever has it.
     *
     * @param address that it goes to.
     * @param amount in base units.
     * @return the transfer.
     */
    public final Transfer payFromOutside(final String address, final long amount) {
        final byte[] publicKey = OUTSIDE.publicKey(OUTSIDE_PATH);
        mint(Transfer.SYSTEM, DecoinAddress.of(publicKey), amount);
        final Transfer transfer =
                new Transfer(DecoinAddress.of(publicKey), address, amount, noFee(), ++outsideNonce, TIME);
        client.post(transfer.signedBody(publicKey, OUTSIDE.sign(OUTSIDE_PATH, transfer.signedBytes())))
                .join();
        return transfer;
    }

    /**
     * Money from nothing.
     *
     * @param minter one of the senders that need no signature.
     * @param address that it goes to.
     * @param amount in base units.
     * @return what was posted, to be posted again.
     */
    public final String mint(final String minter, final String address, final long amount) {
        final String body = new Transfer(Transfer.SYSTEM, address, amount, noFee(), ++outsideNonce, TIME)
                .unsignedBody()
                .replace(Transfer.SYSTEM, minter);
        client.post(body).join();
        return body;
    }

    /**
     * Somebody else has the key of a wallet.
     *
     * @param path of the key.
     * @param recipient address.
     * @param amount in base units.
     * @param nonce of the transfer.
     */
    public final void spendBehindTheBack(
            final KeyPath path, final String recipient, final long amount, final long nonce) {
        final byte[] publicKey = SIGNER.publicKey(path);
        final Transfer transfer = new Transfer(DecoinAddress.of(publicKey), recipient, amount, noFee(), nonce, TIME);
        client.post(transfer.signedBody(publicKey, SIGNER.sign(path, transfer.signedBytes())))
                .join();
    }

    /**
     * Asks the node.
     *
     * @param address of a wallet.
     * @return its balance in base units.
     */
    public final long balance(final String address) {
        return client.balance(address).join();
    }

    private static TreeMap<String, Object> noFee() {
        return new TreeMap<>(Map.of("fee", 0L));
    }

    // Settlement -----------------------------------------------------------------------------------------------------

    /** {@return the agent that runs now, or null} */
    public abstract SettlementAgent agent();

    /** Ends the agent as a crash would. */
    public abstract void crash();

    /** {@return what a failed test shows of the state} */
    protected abstract String describe();

    /** {@return the agent's part of the health} */
    public final Map<String, Object> health() {
        return agent().health();
    }

    /**
     * Steps the agent until something is so.
     *
     * @param what is waited for.
     * @param condition asked before each step.
     */
    public final void runUntil(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (!condition.getAsBoolean()) {
            if (agent().doWork() == 0) {
                LockSupport.parkNanos(1_000_000);
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("not within 30 s: " + what + "; " + describe());
            }
        }
    }

    /**
     * Whether all that the ledger has up to a sequence is on chain. The records are asked too: what health says is up
     * to 200 ms old, in which a transfer can be made and confirmed.
     *
     * @param sequence of the ledger's last event.
     * @return whether it is.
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

    /** {@return connections to the database} */
    public final HikariDataSource dataSource() {
        return dataSource;
    }

    /**
     * Carries out a statement.
     *
     * @param sql of it.
     */
    public final void execute(final String sql) {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (final SQLException ex) {
            throw new AssertionError(sql, ex);
        }
    }

    /**
     * Asks for a column.
     *
     * @param sql of the question.
     * @return the first column of all rows.
     */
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

    /**
     * Asks for a value.
     *
     * @param sql of the question.
     * @return the first row's first column, or null.
     */
    public final String text(final String sql) {
        final List<String> values = column(sql);
        return values.isEmpty() ? null : values.get(0);
    }

    /**
     * Asks for a number.
     *
     * @param sql of the question.
     * @return the first row's first column, 0 for none.
     */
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
