package io.unidatum.exchange.decoin;

import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.events.DecTrade;
import io.unidatum.exchange.ledger.fence.Terms;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Runs settlement in isolation, on journal events and ledger rows that the test writes. */
final class SettlementHarness extends ChainHarness {
    private static final int ASSET = 1;
    private static final int INSTRUMENT = 1;

    private final Map<Long, Long> balances = new HashMap<>();

    /** The events that the ledger has yet to commit, and the statements that write them. */
    private final List<Consumer<DecListener>> events = new ArrayList<>();

    private final List<String> statements = new ArrayList<>();

    private DecListener listener = DecListener.NONE;
    private boolean isLedgerHeld;
    private SettlementContext context;
    private SettlementAgent agent;
    private long sequence;
    private long ledgerSequence;
    private long tradeId;

    SettlementHarness(final DecoinDevnetContext nodeContext) throws Exception {
        super(nodeContext);
        execute("INSERT INTO assets VALUES (1, 'DEC', 1, now()), (2, 'USD', 2, now())");
        execute("INSERT INTO instruments VALUES (1, 'DEC/USD', 1, 2, 1, 1, 1, 1, 1, 3, now(), now()),"
                + " (2, 'BTC/USD', 3, 2, 1, 1, 1, 1, 1, 3, now(), now())");
        execute("INSERT INTO journal_position (consumer, sequence, position, chain_hash, frame_sequence,"
                + " frame_position, frame_chain_hash) VALUES ('ledger', 3, 0, 0, 3, 0, 0)");
        sequence = 3;
        ledgerSequence = 3;
    }

    void startAgent(final SettlementContext settings) {
        startAgent(settings, dataSource());
    }

    void startAgent(final SettlementContext settings, final DataSource connections) {
        startAgent(settings, connections, Terms.always());
    }

    void startAgent(final SettlementContext settings, final Terms terms) {
        startAgent(settings, dataSource(), terms);
    }

    private void startAgent(final SettlementContext settings, final DataSource connections, final Terms terms) {
        settings.nodeUrl = URI.create(node().url());
        settings.conclude();
        context = settings;
        agent = new SettlementAgent(context, connections, terms);
        restartFollower();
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

    // The journal and the ledger -------------------------------------------------------------------------------------

    /** Reads the journal again from the ledger's position. */
    void restartFollower() {
        listener = agent.decListener();
        listener.onStart(ledgerSequence);
        events.forEach(event -> event.accept(listener));
        listener.onComplete(sequence);
    }

    /** Withholds further events from the agent, so that it must read the ledger. */
    void stopFollower() {
        listener = DecListener.NONE;
    }

    /** Lets events reach the ledger only by {@link #commitLedger}. */
    void holdLedger() {
        isLedgerHeld = true;
    }

    void releaseLedger() {
        isLedgerHeld = false;
        commitLedger();
    }

    /** Writes all events so far in one transaction. */
    void commitLedger() {
        statements.add("UPDATE journal_position SET sequence = " + sequence);
        execute("BEGIN; " + String.join("; ", statements) + "; COMMIT");
        statements.clear();
        events.clear();
        ledgerSequence = sequence;
    }

    /** Books a deposit, or an adjustment if the amount is negative. */
    void deposit(final long account, final long amount) {
        final long booked = ++sequence;
        add(account, amount);
        publish(each -> each.onBooking(booked, account, amount));
    }

    void trade(final long seller, final long buyer, final long quantity) {
        sequence++;
        tradeId++;
        add(seller, -quantity);
        add(buyer, quantity);
        statements.add("INSERT INTO trades VALUES (" + tradeId + ", " + sequence + ", " + INSTRUMENT + ", " + tradeId
                + ", 1, " + quantity + ", " + quantity + ", 1, 2, " + seller + ", " + buyer + ", 0, 0, now(), 1)");
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        final DecTrade trade =
                new DecTrade(sequence, timeNs, tradeId, INSTRUMENT, 1, quantity, 1, seller, buyer, -quantity, quantity);
        publish(each -> each.onTrade(trade));
    }

    /** Books trades in a market without DEC. */
    void tradeBitcoin(final int trades) {
        statements.add("INSERT INTO trades SELECT " + tradeId + " + g, " + sequence
                + " + g, 2, g, 1, 1, 1, 1, 2, 1001, 1002, 0, 0, now(), 1 FROM generate_series(1, " + trades + ") g");
        tradeId += trades;
        sequence += trades;
        publish(each -> {});
    }

    long balanceOf(final long account) {
        return balances.getOrDefault(account, 0L);
    }

    /** Rejects an overdraft as the state machine does, because a wallet cannot mirror a negative balance. */
    private void add(final long account, final long amount) {
        if (balances.merge(account, amount, Long::sum) < 0) {
            throw new AssertionError("the test overdraws account " + account);
        }
        statements.add("INSERT INTO balances VALUES (" + account + ", " + ASSET + ", " + amount + ", 0, " + sequence
                + ") ON CONFLICT (account_id, asset_id) DO UPDATE SET available ="
                + " balances.available + excluded.available, sequence = excluded.sequence");
    }

    private void publish(final Consumer<DecListener> event) {
        events.add(event);
        event.accept(listener);
        listener.onComplete(sequence);
        if (!isLedgerHeld) {
            commitLedger();
        }
    }

    String address(final int walletId) {
        return text("SELECT address FROM settlement_wallets WHERE wallet_id = " + walletId);
    }

    /** Checks that the chain matches the ledger and the records exactly, with no duplicate transfers. */
    void assertChainEqualsLedger() {
        final String mapped = context.custodyMode == CustodyMode.POOLED
                ? "account_id % (SELECT custody_wallets FROM settlement_control)"
                : "account_id";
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
