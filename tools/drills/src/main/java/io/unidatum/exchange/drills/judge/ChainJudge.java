package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.Database;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.ChainLoad;
import io.unidatum.exchange.drills.load.ChainLoad.Transfer;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares what a network has of deposits and withdrawals with the books.
 *
 * @param timeout how long everything may take to be credited and paid.
 */
public record ChainJudge(RunningExchange exchange, EthereumDevnet node, Duration timeout) {
    private static final String CREDITED = """
            SELECT coalesce(n.transaction_id, encode(deposit_id, 'hex')),
              d.account_id || ' ' || a.name || ' ' || d.amount
            FROM deposits d JOIN assets a USING (asset_id) LEFT JOIN network_deposits n USING (deposit_id)
            WHERE a.name <> 'DEC' AND d.sequence >\s""";

    /**
     * Judges a load that has ended.
     *
     * @param sequence of the last event before it began.
     */
    public void judge(final ChainLoad load, final long sequence, final Verdict verdict)
            throws SQLException, IOException {
        final Database database = new Database(exchange);
        final Map<String, Transfer> sent = load.onChain();
        final List<String> wrong = new ArrayList<>(Await.problems(
                "all deposits are credited and all withdrawals have ended",
                timeout,
                () -> database.pairs(CREDITED + sequence).size() >= sent.size()
                        && database.number("SELECT count(*) FROM withdrawals WHERE state = 1") == 0));
        final Map<String, String> credited = new HashMap<>(database.pairs(CREDITED + sequence));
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
        verdict.check("wallets = ledger + reserve - costs", reconciled());
    }

    private List<String> withdrawals(final ChainLoad load, final Database database, final Verdict verdict)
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

    private List<String> reconciled() {
        try {
            return exchange.run(0, "reconcile")
                    .lines()
                    .filter(line -> line.contains("surplus"))
                    .toList();
        } catch (final IllegalStateException ex) {
            return List.of(ex.getMessage());
        }
    }
}
