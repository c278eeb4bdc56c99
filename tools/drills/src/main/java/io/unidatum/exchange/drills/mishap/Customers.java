package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.FundsRequests;
import io.unidatum.exchange.drills.mishap.Claims.Withdrawal;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** The customers on one chain, who remember what the exchange owes them. Not thread safe. */
final class Customers {
    /** The longest wait for a step of a mishap. It outlasts the restarts and takeovers that run meanwhile. */
    static final Duration PATIENCE = Duration.ofMinutes(6);

    static final Duration POLL = Duration.ofSeconds(1);

    /** A sweep leaves the unused part of its fee behind, which is less than this. */
    private static final long LEFT_BY_A_SWEEP = MishapAsset.ONE / 100;

    private final RunningExchange exchange;
    private final LedgerQueries database;
    private final Chain chain;
    private final long sequence;
    private final Claims claims = new Claims();
    private final Map<Long, String> addresses = new HashMap<>();

    Customers(final RunningExchange exchange, final Chain chain) {
        this.exchange = exchange;
        database = new LedgerQueries(exchange);
        this.chain = chain;
        sequence = database.sequence();
    }

    Claims claims() {
        return claims;
    }

    ChainLedgerTotals books() throws SQLException {
        return ChainLedgerTotals.read(database, chain, sequence);
    }

    /** Returns an account's deposit address, which all assets of the chain share. */
    String address(final long account, final MishapAsset asset) {
        return addresses.computeIfAbsent(account, key -> FundsRequests.address(exchange, account, asset.name()));
    }

    void deposit(final long account, final MishapAsset asset, final long amount) throws IOException {
        chain.pay(address(account, asset), asset, amount);
        claims.addDeposit(account, asset, amount);
    }

    /** Withdraws to a new address. */
    void withdraw(final long account, final MishapAsset asset, final long amount) {
        final String address = chain.outsideAddress(claims.withdrawals().size());
        request(account, new Withdrawal(asset, amount, address, false));
    }

    void request(final long account, final Withdrawal withdrawal) {
        FundsRequests.withdraw(exchange, account, withdrawal.asset().name(), withdrawal.amount(), withdrawal.address());
        claims.add(withdrawal);
    }

    void awaitCredits() {
        await("the deposits are credited", () -> books().credits().equals(claims.credits()));
    }

    void awaitWithdrawals() {
        await(
                "the withdrawals are completed",
                () -> claims.withdrawals().stream().map(books()::status).allMatch(ChainLedgerTotals.COMPLETED::equals));
    }

    void awaitSweep(final long account, final MishapAsset asset) {
        final String address = address(account, asset);
        await("the deposit is swept", () -> isSwept(address, asset));
    }

    boolean isSwept(final String address, final MishapAsset asset) throws IOException {
        return chain.balance(address, asset) < LEFT_BY_A_SWEEP;
    }

    /** Waits for this many more runs of reconciliation, whatever they find. */
    void awaitReconciliations(final int count) {
        new Reconciliations(exchange).await(count, PATIENCE);
    }

    /** Polls slowly: many mishaps wait at once, and each query opens a connection to PostgreSQL. */
    void await(final String what, final Callable<Boolean> condition) {
        Await.until(what, PATIENCE, POLL, condition);
    }
}
