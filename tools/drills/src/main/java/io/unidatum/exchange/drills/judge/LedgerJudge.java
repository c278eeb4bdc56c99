package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.ReplayedOrder;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares every order and trade in PostgreSQL with the journal, and checks the ledger's internal consistency. */
final class LedgerJudge {
    private static final List<String> STATUSES =
            List.of("", "new", "partially_filled", "filled", "cancelled", "rejected", "expired");

    private final LedgerQueries database;
    private final Duration timeout;

    LedgerJudge(final RunningExchange exchange, final Duration timeout) {
        database = new LedgerQueries(exchange);
        this.timeout = timeout;
    }

    void judge(final Journal journal, final JournalReplay replay, final Verdict verdict) throws SQLException {
        database.awaitSequence(journal.lastSequence(), timeout);
        final Map<String, String> orders = new TreeMap<>();
        for (final ReplayedOrder order : replay.orders().values()) {
            orders.put(
                    Long.toString(order.accepted().orderId()),
                    order.accepted().account() + " " + order.quantity() + " " + order.filled() + " "
                            + STATUSES.indexOf(order.status()));
        }
        compare(
                verdict,
                "orders",
                orders,
                database.pairs("SELECT order_id,"
                        + " account_id || ' ' || quantity || ' ' || filled_quantity || ' ' || status FROM orders"));
        compare(
                verdict,
                "trades",
                trades(journal),
                database.pairs("SELECT trade_id, maker_order_id || ' ' || taker_order_id || ' ' || price || ' '"
                        + " || quantity FROM trades"));
        final List<String> wrong = new ArrayList<>();
        for (final String view : List.of("ledger_imbalances", "balance_differences", "position_differences")) {
            final long rows = database.number("SELECT count(*) FROM " + view);
            if (rows > 0) {
                wrong.add(rows + " rows in " + view);
            }
        }
        verdict.check("PostgreSQL agrees with itself: double entry, balances, positions", wrong);
    }

    private static Map<String, String> trades(final Journal journal) {
        final Map<String, String> trades = new TreeMap<>();
        for (final JournalEvent.Traded trade : journal.events(JournalEvent.Traded.class)) {
            trades.put(
                    Long.toString(trade.tradeId()),
                    trade.maker().orderId() + " " + trade.taker().orderId() + " " + trade.price() + " "
                            + trade.quantity());
        }
        return trades;
    }

    private static void compare(
            final Verdict verdict,
            final String what,
            final Map<String, String> journal,
            final Map<String, String> ledger) {
        final List<String> wrong = new ArrayList<>();
        journal.forEach((id, facts) -> {
            if (!facts.equals(ledger.get(id))) {
                wrong.add(what + " " + id + ": journal " + facts + ", PostgreSQL " + ledger.get(id));
            }
        });
        ledger.forEach((id, facts) -> {
            if (!journal.containsKey(id)) {
                wrong.add(what + " " + id + ": PostgreSQL " + facts + ", not in the journal");
            }
        });
        verdict.check(
                "PostgreSQL has the journal's " + what + ", each once and with the same content (" + journal.size()
                        + ")",
                wrong);
    }
}
