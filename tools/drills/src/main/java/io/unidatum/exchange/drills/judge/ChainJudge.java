package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.ChainLoad;
import io.unidatum.exchange.drills.load.ChainLoad.Transfer;
import io.unidatum.exchange.drills.load.DepositTarget;
import io.unidatum.exchange.drills.load.NonStandardDeposits;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares a network's on-chain deposits and withdrawals with the ledger.
 *
 * @param timeout the maximum wait for all credits and payouts.
 */
public record ChainJudge(RunningExchange exchange, EthereumDevnet node, Duration timeout) {
    private static final String CREDITED = """
            SELECT coalesce(n.transaction_id, encode(deposit_id, 'hex')),
              d.account_id || ' ' || a.name || ' ' || d.amount
            FROM deposits d JOIN assets a USING (asset_id) LEFT JOIN network_deposits n USING (deposit_id)
            WHERE a.name <> 'DEC' AND d.sequence >\s""";
    private static final String SUMS = """
            SELECT account_id || ' ' || a.name, sum(amount) FROM deposits d JOIN assets a USING (asset_id)
            WHERE a.name <> 'DEC' AND d.sequence > %d GROUP BY 1""";
    private static final String HELD =
            "SELECT account_id || ' ' || asset, count(*) FROM held_items_open WHERE kind = 'deposit' GROUP BY 1";

    /**
     * Verifies a completed load.
     *
     * @param sequence the last journal sequence before the load started.
     */
    public void judge(final ChainLoad load, final long sequence, final Verdict verdict)
            throws SQLException, IOException {
        judgeTransactions(load, CREDITED + sequence, verdict);
        reconcile(line -> true, verdict);
    }

    /** Also compares all credits with the chain's balances, and checks that withdrawals were never paused. */
    public void judge(
            final ChainLoad load, final NonStandardDeposits awkward, final long sequence, final Verdict verdict)
            throws SQLException, IOException {
        final String ordinary = " AND d.account_id NOT BETWEEN " + NonStandardDeposits.FIRST_ACCOUNT + " AND "
                + NonStandardDeposits.LAST_ACCOUNT;
        judgeTransactions(load, CREDITED + sequence + ordinary, verdict);
        final List<DepositTarget> targets = new ArrayList<>(load.targets());
        targets.addAll(awkward.targets());
        final BalanceJudge balances = new BalanceJudge(node);
        final List<String> wrong = new ArrayList<>(
                Await.problems("credits match the chain", timeout, () -> miscredited(balances, targets, sequence)
                        .isEmpty()));
        wrong.addAll(miscredited(balances, targets, sequence));
        verdict.check("credits match the chain's balances (" + targets.size() + ")", wrong);
        verdict.check("the solvent exchange has never paused withdrawals", pauses());
        // A rebasing token produces a legitimate surplus.
        reconcile(line -> !line.contains(NonStandardDeposits.Token.REBASES.name()), verdict);
    }

    private List<String> miscredited(
            final BalanceJudge balances, final List<DepositTarget> targets, final long sequence)
            throws SQLException, IOException {
        final LedgerQueries database = new LedgerQueries(exchange);
        final Map<String, Long> credited = new HashMap<>();
        database.pairs(SUMS.formatted(sequence)).forEach((key, sum) -> credited.put(key, Long.valueOf(sum)));
        final List<String> wrong = new ArrayList<>(
                balances.violations(targets, credited, database.pairs(HELD).keySet()));
        // The nodes are healthy again, so a transaction that is still set aside is one that the exchange cannot read.
        database.pairs("SELECT block_height, reason FROM network_doubts")
                .forEach((height, reason) -> wrong.add("block " + height + " is still set aside, since " + reason));
        return wrong;
    }

    /**
     * Returns a violation for each withdrawal pause. A pause is triggered only after two reconciliations, so this first
     * waits for two more to finish.
     */
    private List<String> pauses() throws SQLException {
        final LedgerQueries database = new LedgerQueries(exchange);
        final String since = "SELECT count(*) FROM reconciliation_runs WHERE problem IS NULL AND run_id > "
                + database.number("SELECT coalesce(max(run_id), 0) FROM reconciliation_runs");
        final List<String> wrong = new ArrayList<>(
                Await.problems("two reconciliations finish", timeout, () -> database.number(since) >= 2));
        wrong.addAll(database.pairs("SELECT pause_id, asset || ' was paused at ' || paused_at FROM withdrawal_pauses")
                .values());
        return wrong;
    }

    private void judgeTransactions(final ChainLoad load, final String credits, final Verdict verdict)
            throws SQLException, IOException {
        final LedgerQueries database = new LedgerQueries(exchange);
        final Map<String, Transfer> sent = load.onChain();
        final List<String> wrong = new ArrayList<>(Await.problems(
                "all deposits are credited and all withdrawals have ended",
                timeout,
                () -> database.pairs(credits).size() >= sent.size()
                        && database.number("SELECT count(*) FROM withdrawals WHERE state = 1") == 0));
        final Map<String, String> credited = new HashMap<>(database.pairs(credits));
        sent.forEach((transaction, deposit) -> {
            final String found = credited.remove(transaction);
            if (!(deposit.account() + " " + deposit.asset() + " " + deposit.amount()).equals(found)) {
                wrong.add(deposit + " by " + transaction + " is credited as " + found);
                verdict.lost(1);
            }
        });
        credited.forEach((transaction, found) -> wrong.add("the chain has no " + transaction + " of " + found));
        verdict.doubled(credited.size());
        verdict.check("every deposit on the chain is credited once (" + sent.size() + ")", wrong);
        verdict.check(
                "every withdrawal is paid once (" + load.transfers().size() + ")",
                withdrawals(load, database, verdict));
    }

    private List<String> withdrawals(final ChainLoad load, final LedgerQueries database, final Verdict verdict)
            throws SQLException, IOException {
        final List<String> wrong = new ArrayList<>();
        final Map<String, String> books = database.pairs(
                "SELECT lower(address), string_agg(state || ' ' || amount, ', ') FROM withdrawals GROUP BY 1");
        for (final Transfer withdrawal : load.transfers()) {
            final BigInteger paid = node.balance(withdrawal.outside(), !withdrawal.isEther());
            final int more = paid.compareTo(withdrawal.units());
            if (more != 0 || !("2 " + withdrawal.amount()).equals(books.get(withdrawal.outside()))) {
                wrong.add(withdrawal + " is (state, amount) " + books.get(withdrawal.outside()) + ", on chain " + paid);
                verdict.doubled(more > 0 ? 1 : 0);
                verdict.lost(more > 0 ? 0 : 1);
            }
        }
        return wrong;
    }

    private void reconcile(final Predicate<String> mustBeExact, final Verdict verdict) {
        new ReconciliationJudge(exchange)
                .judge(
                        "wallets = ledger + reserve - costs",
                        mustBeExact.and(line -> line.contains("surplus")),
                        verdict);
    }
}
