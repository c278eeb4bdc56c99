package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.FundsLoad;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that every on-chain deposit is credited, and every acknowledged withdrawal paid, exactly once and in full. */
public final class FundsJudge {
    private final RunningExchange exchange;
    private final LedgerQueries database;
    private final Duration timeout;

    /** Creates a check that waits up to {@code timeout} for credits and payouts. */
    public FundsJudge(final RunningExchange exchange, final Duration timeout) {
        this.exchange = exchange;
        this.timeout = timeout;
        database = new LedgerQueries(exchange);
    }

    public void judge(final FundsLoad load, final Verdict verdict) throws SQLException {
        final List<FundsLoad.Deposit> onChain = confirmed(load);
        verdict.check("every deposit on chain is credited once (" + onChain.size() + ")", deposits(onChain, verdict));
        verdict.check(
                "every acknowledged withdrawal is paid once ("
                        + load.withdrawals().size() + ")",
                withdrawals(load, verdict));
    }

    /**
     * Runs and verifies new deposits and withdrawals on an exchange restored to an earlier state, and verifies the
     * earlier ones. Earlier withdrawals may be lost, but none may be paid twice or have its id reused.
     *
     * @param before the stopped load from before the restore.
     */
    public void judgeAfter(final FundsLoad before, final Verdict verdict) throws SQLException {
        try (FundsLoad after = FundsLoad.beside(exchange, before.seed() + 1)) {
            Await.until(
                    "deposits and withdrawals continue",
                    timeout,
                    () -> after.deposits().size() >= 2 && after.withdrawals().size() >= 2);
            after.stop();
            judge(after, verdict);
            judgeAcrossRestore(before, after, verdict);
        }
    }

    private void judgeAcrossRestore(final FundsLoad before, final FundsLoad after, final Verdict verdict)
            throws SQLException {
        final List<FundsLoad.Deposit> onChain = confirmed(before);
        verdict.check(
                "every deposit from before the restore is credited once (" + onChain.size() + ")",
                deposits(onChain, verdict));
        final List<String> wrong = new ArrayList<>();
        for (final FundsLoad.Withdrawal withdrawal : before.withdrawals().values()) {
            final long paid = balance(withdrawal.address());
            if (paid > withdrawal.amount()) {
                wrong.add("withdrawal " + withdrawal.withdrawalId() + " of " + withdrawal.amount() + " got " + paid);
                verdict.doubled(1);
            }
            if (after.withdrawals().containsKey(withdrawal.withdrawalId())) {
                wrong.add("withdrawal " + withdrawal.withdrawalId() + " has the number of another one");
            }
        }
        verdict.check(
                "no withdrawal from before the restore is paid twice ("
                        + before.withdrawals().size() + ")",
                wrong);
    }

    private List<String> deposits(final List<FundsLoad.Deposit> onChain, final Verdict verdict) throws SQLException {
        final List<String> wrong = new ArrayList<>();
        wrong.addAll(Await.problems(
                "all deposits are credited",
                timeout,
                () -> database.number("SELECT count(*) FROM deposits") > 0
                        && credited()
                                .keySet()
                                .containsAll(onChain.stream()
                                        .map(FundsLoad.Deposit::transactionId)
                                        .toList())));
        final Map<String, String> credited = credited();
        for (final FundsLoad.Deposit deposit : onChain) {
            final String expected = deposit.account() + " " + deposit.amount();
            final String found = credited.get(deposit.transactionId());
            if (!expected.equals(found)) {
                wrong.add("deposit " + deposit.transactionId() + " of " + expected + " is " + found);
                verdict.lost(1);
            }
        }
        return wrong;
    }

    private List<String> withdrawals(final FundsLoad load, final Verdict verdict) throws SQLException {
        final List<String> wrong = new ArrayList<>();
        wrong.addAll(Await.problems(
                "all withdrawals have ended",
                timeout,
                () -> database.number("SELECT count(*) FROM withdrawals WHERE state = 1") == 0));
        final Map<String, String> states =
                database.pairs("SELECT withdrawal_id, state || ' ' || amount FROM withdrawals");
        for (final FundsLoad.Withdrawal withdrawal : load.withdrawals().values()) {
            final String state = states.get(withdrawal.withdrawalId());
            final long paid = balance(withdrawal.address());
            if (!("2 " + withdrawal.amount()).equals(state) || paid != withdrawal.amount()) {
                wrong.add("withdrawal " + withdrawal.withdrawalId() + " of " + withdrawal.amount()
                        + " is (state, amount) " + state + ", on chain " + paid);
                if (paid > withdrawal.amount()) {
                    verdict.doubled(1);
                } else {
                    verdict.lost(1);
                }
            }
        }
        return wrong;
    }

    private Map<String, String> credited() throws SQLException {
        return database.pairs("SELECT encode(deposit_id, 'hex'), account_id || ' ' || amount FROM deposits");
    }

    private List<FundsLoad.Deposit> confirmed(final FundsLoad load) {
        return load.deposits().values().stream()
                .filter(deposit -> "confirmed".equals(status(deposit.transactionId())))
                .toList();
    }

    private String status(final String transaction) {
        return exchange.decoin()
                .get("/transaction/" + transaction)
                .path("status")
                .asText();
    }

    private long balance(final String address) {
        final JsonNode balance = exchange.decoin().get("/balance/" + address).path("balance");
        return balance.isNumber() ? balance.decimalValue().longValueExact() : 0;
    }
}
