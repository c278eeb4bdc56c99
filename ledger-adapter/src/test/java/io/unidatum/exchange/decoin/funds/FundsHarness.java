package io.unidatum.exchange.decoin.funds;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.withdrawals.WithdrawalScreeningAgent;
import io.unidatum.exchange.decoin.ChainHarness;
import io.unidatum.exchange.decoin.SettlementAgent;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.decoin.recovery.Adoption;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.OperatorChecks;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Runs settlement and funds against a scripted exchange. Tests step, crash and restart the agent. */
final class FundsHarness extends ChainHarness {
    static final long FIRST = 1_001;

    /** Settlement's tables, in foreign key order. */
    private static final List<String> RECORDS = List.of(
            "settlement_control",
            "settlement_wallets",
            "settlement_batches",
            "settlement_transfers",
            "settlement_external_flows",
            "settlement_adoptions",
            "deposit_addresses",
            "chain_scan",
            "chain_deposits",
            "withdrawal_payouts");

    private static final List<String> SEQUENCES = List.of("settlement_batch_ids", "settlement_transfer_ids");

    private static final TransferSigner OUTSIDE = new TransferSigner(MasterSeed.of(new byte[16]));

    private final ScriptedExchange exchange;
    private Funds funds;
    private SettlementAgent agent;
    private AgentRunner screening;
    private OperatorChecks checks = OperatorChecks.none();
    private int outsiders;

    FundsHarness() throws Exception {
        this(fastNode());
    }

    FundsHarness(final DecoinDevnetContext nodeContext) throws Exception {
        super(nodeContext);
        exchange = new ScriptedExchange(dataSource());
        for (long account = FIRST; account < FIRST + 4; account++) {
            exchange.createAccount(account);
        }
    }

    static FundsContext fastFunds() {
        final FundsContext ctx = new FundsContext();
        ctx.signer = SIGNER;
        ctx.depositConfirmations = 1;
        ctx.sweepMinimum = 1_000;
        ctx.pollMs = 20;
        ctx.retryMs = 100;
        ctx.commandTimeoutMs = 1_000;
        ctx.timeoutMs = 200;
        return ctx;
    }

    static SettlementContext fastSettlement() {
        final SettlementContext ctx = fastContext();
        ctx.custodyWallets = 2;
        ctx.clearingWallets = 1;
        ctx.stuckAfterMs = 5_000;
        // The default derives up to 4,000 keys in one step, which can outlast a wait on a busy host.
        ctx.recovery = new Adoption(10);
        return ctx;
    }

    // The node -------------------------------------------------------------------------------------------------------

    /** Returns a new address that does not belong to the exchange. */
    String outsider() {
        return DecoinAddress.of(OUTSIDE.publicKey(new KeyPath(KeyPath.Branch.DEPOSIT, ++outsiders)));
    }

    /** Pays money in from outside, and returns the transfer's id. */
    String pay(final String address, final long amount) {
        return payFromOutside(address, amount).id();
    }

    /** Spends from a custody wallet without a record, as a thief with its key would. */
    void spendBehindTheBack(final int custody, final String recipient, final long amount) {
        spendBehindTheBack(
                new KeyPath(KeyPath.Branch.CUSTODY, custody),
                recipient,
                amount,
                number("SELECT next_nonce FROM settlement_wallets WHERE wallet_id = " + custody));
    }

    /** Counts the confirmed transfers to an address. */
    long received(final String address) {
        return client().transactions(address).join().stream()
                .filter(transaction ->
                        transaction.confirmed() && transaction.recipient().equals(address))
                .count();
    }

    // The adapter ----------------------------------------------------------------------------------------------------

    void start() {
        start(fastFunds(), fastSettlement());
    }

    void start(final FundsContext fundsContext, final SettlementContext settlementContext) {
        start(fundsContext, settlementContext, Terms.always());
    }

    void start(final FundsContext fundsContext, final SettlementContext settlementContext, final Terms terms) {
        funds = new Funds(fundsContext);
        funds.cluster(exchange);
        funds.start(dataSource());
        settlementContext.nodeUrl = URI.create(node().url());
        settlementContext.funds = funds;
        settlementContext.conclude();
        agent = new SettlementAgent(settlementContext, dataSource(), terms);
        exchange.follow(agent.decListener());
        final CustodyContext custody = new CustodyContext();
        custody.routes.add(funds);
        startScreening(custody, terms);
    }

    /** Starts what a ledger adapter runs if no DeCoin node is named. */
    void startWithoutNode() {
        final CustodyContext custody = new CustodyContext();
        custody.reservedAssets.add("DEC");
        startScreening(custody, Terms.always());
    }

    /** Sets the operator's program for later starts. */
    void checks(final OperatorChecks program) {
        checks = program;
    }

    /** Leaves the screening of withdrawals to a {@code Custody} that the test starts. */
    void stopScreening() {
        CloseHelper.close(screening);
    }

    private void startScreening(final CustodyContext context, final Terms terms) {
        stopScreening();
        context.checks = checks;
        context.pollMs = 10;
        context.retryMs = 100;
        screening = new AgentRunner(
                new SleepingMillisIdleStrategy(context.pollMs),
                LangUtil::rethrowUnchecked,
                null,
                new WithdrawalScreeningAgent(context, exchange, Runnable::run, dataSource(), terms));
        AgentRunner.startOnThread(screening);
    }

    @Override
    public void crash() {
        stopScreening();
        agent.onClose();
        funds.close();
    }

    ScriptedExchange exchange() {
        return exchange;
    }

    @Override
    public SettlementAgent agent() {
        return agent;
    }

    Funds funds() {
        return funds;
    }

    @Override
    protected String describe() {
        return "settlement " + health() + "; funds " + funds.health().toMap();
    }

    void runFor(final int steps) {
        for (int i = 0; i < steps; i++) {
            agent.doWork();
            LockSupport.parkNanos(200_000);
        }
    }

    boolean isAtRest() {
        return isSettledUpTo(exchange.sequence());
    }

    // PostgreSQL -----------------------------------------------------------------------------------------------------

    String depositAddress(final long account) throws SQLException {
        return new Database(dataSource()).transact(connection -> {
            try {
                return new DepositAddresses(fastFunds()).of(connection, Math.toIntExact(account));
            } catch (final IOException ex) {
                throw new IllegalStateException(ex);
            }
        });
    }

    /** Steps the agent until the only held item is one of this amount, and returns its number. */
    long awaitHeld(final long amount) {
        final List<String> expected = List.of(Long.toString(amount));
        runUntil("held", () -> expected.equals(column("SELECT amount FROM held_items_open")));
        return number("SELECT held_id FROM held_items_open");
    }

    /** Has two operators release a held item. */
    void release(final long held) throws SQLException {
        try (Connection connection = dataSource().getConnection()) {
            HeldDecisions.decide(connection, held, HeldItem.State.RELEASED, "ann", "");
            HeldDecisions.decide(connection, held, HeldItem.State.RELEASED, "ben", "");
        }
    }

    /** Backs up settlement's tables. */
    void backUpRecords() {
        execute("CREATE SCHEMA night");
        RECORDS.forEach(table -> execute("CREATE TABLE night." + table + " AS TABLE " + table));
        SEQUENCES.forEach(name -> execute("CREATE TABLE night." + name + " AS SELECT last_value FROM " + name));
    }

    /** Restores settlement's tables and leaves the ledger current. The adapter must be stopped. */
    void restoreRecords() {
        execute("TRUNCATE " + String.join(", ", RECORDS));
        RECORDS.forEach(table -> execute("INSERT INTO " + table + " SELECT * FROM night." + table));
        SEQUENCES.forEach(name -> execute("SELECT setval('" + name + "', last_value) FROM night." + name));
    }

    /** Requests a resumption, as {@code exchange settlement adopt} does. */
    void resume(final String word) {
        execute("UPDATE settlement_control SET resume = '" + word + "', resume_sequence = " + exchange.sequence());
    }

    long ledger(final long account) {
        return number("SELECT available + held FROM balances WHERE account_id = " + account + " AND asset_id = 1");
    }

    /**
     * Checks that the wallets' on-chain total equals the ledger exactly, excluding funds that cannot be credited, and
     * that the records match the chain for each wallet.
     */
    void assertChainEqualsLedger() throws SQLException {
        long chain = 0;
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT w.address, w.confirmed + coalesce((SELECT sum(amount) FROM chain_deposits d WHERE"
                                + " d.address = w.address AND d.state <> 'credited'), 0)::bigint"
                                + " FROM settlement_wallets w")) {
            while (rows.next()) {
                final long held = balance(rows.getString(1));
                assertThat(held).as(rows.getString(1)).isEqualTo(rows.getLong(2));
                chain += rows.getLong(2);
            }
        }
        final long uncredited = number("SELECT coalesce(sum(d.amount), 0) FROM chain_deposits d JOIN settlement_wallets"
                + " w USING (address) WHERE d.state <> 'credited'");
        assertThat(chain - uncredited)
                .as("DEC on chain and in the ledger")
                .isEqualTo(number("SELECT coalesce(sum(available + held), 0) FROM balances WHERE asset_id = 1"));
    }
}
