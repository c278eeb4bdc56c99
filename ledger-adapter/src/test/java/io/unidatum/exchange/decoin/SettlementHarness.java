package io.unidatum.exchange.decoin;

import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;

/** Runs settlement in isolation, on ledger rows that the test writes. */
final class SettlementHarness extends ChainHarness {
    private static final int ASSET = 1;
    private static final int INSTRUMENT = 1;

    private final Map<Long, Long> balances = new HashMap<>();

    private SettlementContext context;
    private SettlementAgent agent;
    private long sequence;
    private int entry;
    private long tradeId;

    SettlementHarness(final DecoinDevnetContext nodeContext) throws Exception {
        super(nodeContext);
        execute("INSERT INTO assets VALUES (1, 'DEC', 1, now()), (2, 'USD', 2, now())");
        execute("INSERT INTO instruments VALUES (1, 'DEC/USD', 1, 2, 1, 1, 1, 1, 1, 3, now(), now()),"
                + " (2, 'BTC/USD', 3, 2, 1, 1, 1, 1, 1, 3, now(), now())");
        execute("INSERT INTO journal_position (consumer, sequence, position, chain_hash, frame_sequence,"
                + " frame_position, frame_chain_hash) VALUES ('ledger', 3, 0, 0, 3, 0, 0)");
        sequence = 3;
    }

    void startAgent(final SettlementContext settings) {
        startAgent(settings, dataSource());
    }

    void startAgent(final SettlementContext settings, final DataSource connections) {
        settings.nodeUrl = URI.create(node().url());
        settings.conclude();
        context = settings;
        agent = new SettlementAgent(context, connections, Terms.always());
    }

    void startAgent(final SettlementContext settings, final Terms terms) {
        settings.nodeUrl = URI.create(node().url());
        settings.conclude();
        context = settings;
        agent = new SettlementAgent(context, dataSource(), terms);
    }

    @Override
    public SettlementAgent agent() {
        return agent;
    }

    @Override
    public void crash() {
        agent.onClose();
    }

    @Override
    protected String describe() {
        return "health " + health();
    }

    void runUntilSettled() {
        runUntil("settled up to sequence " + sequence, this::isSettled);
    }

    boolean isSettled() {
        return isSettledUpTo(sequence);
    }

    void runUntilMessage(final String part) {
        runUntil("a message with " + part, () -> String.valueOf(health().get("message"))
                .contains(part));
    }

    // The ledger -------------------------------------------------------------------------------------------------

    /** Books a deposit, or an adjustment if the amount is negative. */
    void deposit(final long account, final long amount) throws SQLException {
        try (Connection connection = dataSource().getConnection()) {
            connection.setAutoCommit(false);
            sequence++;
            entry = 0;
            add(connection, account, amount);
            advance(connection);
            connection.commit();
        }
    }

    void trade(final long seller, final long buyer, final long quantity) throws SQLException {
        try (Connection connection = dataSource().getConnection()) {
            connection.setAutoCommit(false);
            trade(connection, seller, buyer, quantity);
            advance(connection);
            connection.commit();
        }
    }

    void trade(final Connection connection, final long seller, final long buyer, final long quantity)
            throws SQLException {
        sequence++;
        tradeId++;
        entry = 0;
        add(connection, seller, -quantity);
        add(connection, buyer, quantity);
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO trades VALUES (" + tradeId + ", " + sequence + ", " + INSTRUMENT + ", "
                    + tradeId + ", 1, " + quantity + ", " + quantity + ", 1, 2, " + seller + ", " + buyer
                    + ", 0, 0, now(), 1)");
        }
    }

    /** Books trades in a market without DEC. */
    void tradeBitcoin(final int trades) throws SQLException {
        try (Connection connection = dataSource().getConnection()) {
            connection.setAutoCommit(false);
            Sql.change(
                    connection,
                    "INSERT INTO trades SELECT ? + g, ? + g, 2, g, 1, 1, 1, 1, 2, 1001, 1002, 0, 0, now(), 1"
                            + " FROM generate_series(1, ?) g",
                    tradeId,
                    sequence,
                    trades);
            tradeId += trades;
            sequence += trades;
            advance(connection);
            connection.commit();
        }
    }

    long balanceOf(final long account) {
        return balances.getOrDefault(account, 0L);
    }

    /** Rejects an overdraft as the state machine does, because a wallet cannot mirror a negative balance. */
    private void add(final Connection connection, final long account, final long amount) throws SQLException {
        if (balances.merge(account, amount, Long::sum) < 0) {
            throw new AssertionError("the test overdraws account " + account);
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO balances VALUES (" + account + ", " + ASSET + ", " + amount + ", 0, "
                    + sequence + ") ON CONFLICT (account_id, asset_id) DO UPDATE SET available ="
                    + " balances.available + excluded.available, sequence = excluded.sequence");
            statement.execute(
                    "INSERT INTO ledger_entries (sequence, account_id, amount, booked_at, asset_id, entry, kind)"
                            + " VALUES (" + sequence + ", " + account + ", " + amount + ", now(), " + ASSET + ", "
                            + ++entry
                            + ", 4)");
        }
    }

    void advance(final Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("UPDATE journal_position SET sequence = " + sequence);
        }
    }

    String address(final int walletId) {
        return text("SELECT address FROM settlement_wallets WHERE wallet_id = " + walletId);
    }

    /** Checks that the chain matches the ledger and the records exactly, with no duplicate transfers. */
    void assertChainEqualsLedger() {
        final String mapped =
                context.custodyMode == CustodyMode.POOLED ? "account_id % " + context.custodyWallets : "account_id";
        for (final String wallet : column("SELECT kind_index FROM settlement_wallets WHERE kind = 'custody'")) {
            final long ledger = number("SELECT coalesce(sum(available + held), 0) FROM balances WHERE asset_id = 1"
                    + " AND account_id <> 3 AND " + mapped + " = " + wallet);
            final String address =
                    text("SELECT address FROM settlement_wallets WHERE kind = 'custody' AND kind_index = " + wallet);
            final long chain = client().balance(address).join();
            if (ledger != chain) {
                throw new AssertionError("custody " + wallet + " holds " + chain + ", the ledger says " + ledger);
            }
            for (final var transaction : client().transactions(address).join()) {
                if (number("SELECT (SELECT count(*) FROM settlement_transfers WHERE state = 'confirmed' AND tx_id = '"
                                + transaction.id() + "') + (SELECT count(*) FROM settlement_external_flows WHERE"
                                + " tx_id = '" + transaction.id() + "')")
                        != 1) {
                    throw new AssertionError("not in the records as confirmed: " + transaction);
                }
            }
        }
        final long missing = number("SELECT count(*) FROM balances WHERE asset_id = 1 AND account_id <> 3"
                + " AND available + held > 0 AND " + mapped
                + " NOT IN (SELECT kind_index FROM settlement_wallets WHERE kind = 'custody')");
        if (missing != 0) {
            throw new AssertionError(missing + " accounts have no wallet");
        }
    }
}
