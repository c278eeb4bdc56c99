package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.drills.exchange.LedgerQueries;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the ledger says about one chain. It uses only tables that older builds have too.
 *
 * @param credits the sums of the deposits, by account and asset, such as {@code 1001 ETH}.
 * @param withdrawals the status of each withdrawal, by its address in lower case.
 * @param heldItems describes the deposits and blocks that wait for operators.
 * @param pauses describes every pause that there has been.
 */
record ChainLedgerTotals(
        Map<String, Long> credits, Map<String, String> withdrawals, List<String> heldItems, List<String> pauses) {
    static final String COMPLETED = "completed";
    static final String REFUNDED = "refunded";
    static final String HELD = "held";

    private static final String CREDITS = """
            SELECT account_id || ' ' || a.name, sum(amount) FROM deposits d JOIN assets a USING (asset_id)
            WHERE a.name IN (%s) AND d.sequence > %d GROUP BY 1""";
    private static final String WITHDRAWALS = """
            SELECT lower(w.address), string_agg(CASE WHEN w.state = 2 THEN '%s' WHEN w.state <> 1 THEN '%s'
              WHEN h.item IS NOT NULL THEN '%s' ELSE 'open' END, ' and ')
            FROM withdrawals w LEFT JOIN held_items_open h ON h.kind = 'withdrawal' AND h.item = w.withdrawal_id::text
            GROUP BY 1""".formatted(COMPLETED, REFUNDED, HELD);
    private static final String HELD_ITEMS = """
            SELECT held_id, kind || ' ' || item || ' waits for operators: ' || reason FROM held_items_open
            WHERE kind IN ('deposit', 'block') AND network = '%s'""";
    private static final String PAUSES = """
            SELECT pause_id, asset || ' was paused for a shortfall of ' || shortfall FROM withdrawal_pauses
            WHERE asset IN (%s)""";

    /** Reads the books. Deposits up to {@code sequence}, such as the test accounts' first balances, are left out. */
    static ChainLedgerTotals read(final LedgerQueries database, final Chain chain, final long sequence)
            throws SQLException {
        final String assets =
                chain.assets().stream().map(asset -> "'" + asset.name() + "'").collect(Collectors.joining(", "));
        final Map<String, Long> credits = new HashMap<>();
        database.pairs(CREDITS.formatted(assets, sequence)).forEach((key, sum) -> credits.put(key, Long.valueOf(sum)));
        return new ChainLedgerTotals(
                credits,
                database.pairs(WITHDRAWALS),
                List.copyOf(
                        database.pairs(HELD_ITEMS.formatted(chain.network())).values()),
                List.copyOf(database.pairs(PAUSES.formatted(assets)).values()));
    }

    String status(final Claims.Withdrawal withdrawal) {
        return withdrawals.getOrDefault(withdrawal.address().toLowerCase(Locale.ROOT), "not in the ledger");
    }
}
