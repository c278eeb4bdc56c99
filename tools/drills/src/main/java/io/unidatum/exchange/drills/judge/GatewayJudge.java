package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.RestResponses;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.journal.Balance;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the balances and open orders reported by each gateway with the state at the end of the journal. */
record GatewayJudge(RunningExchange exchange, Duration timeout) {
    private static final int OK = 200;

    void judge(
            final List<Integer> ports,
            final Collection<Long> accounts,
            final long sequence,
            final JournalReplay replay,
            final Verdict verdict) {
        for (final int port : ports) {
            final List<String> wrong = new ArrayList<>();
            for (final long account : accounts) {
                final Trader trader = new Trader(exchange.http(), exchange.host(), port, account);
                compareBalances(trader, sequence, replay, wrong);
                compareOrders(trader, sequence, replay, wrong);
            }
            verdict.check(
                    "the gateway on port " + port + " shows the journal's balances and open orders at sequence "
                            + sequence,
                    wrong);
        }
    }

    private void compareBalances(
            final Trader trader, final long sequence, final JournalReplay replay, final List<String> wrong) {
        final RecordedResponse response =
                fetch(trader, Kind.READ_BALANCE, "/api/v1/account/balance?min_sequence=" + sequence);
        final Map<String, Balance> seen = ReadCheck.balances(response);
        final Map<String, Balance> journal = replay.balances(trader.account());
        if (!seen.equals(journal)) {
            wrong.add("account " + trader.account() + ": REST " + seen + ", journal " + journal);
        }
    }

    private void compareOrders(
            final Trader trader, final long sequence, final JournalReplay replay, final List<String> wrong) {
        final RecordedResponse response =
                fetch(trader, Kind.READ_OPEN_ORDERS, "/api/v1/orders?status=open&limit=500&min_sequence=" + sequence);
        final Map<Long, SeenOrder> seen = new TreeMap<>();
        response.orders().forEach(order -> seen.put(order.orderId(), order));
        final Map<Long, SeenOrder> journal = new TreeMap<>();
        replay.open(trader.account()).forEach((id, order) -> journal.put(id, ReadCheck.seen(order)));
        if (!response.truncated() && !seen.equals(journal)) {
            wrong.add("account " + trader.account() + ": REST " + seen + ", journal " + journal);
        }
    }

    private RecordedResponse fetch(final Trader trader, final Kind kind, final String path) {
        final JsonNode[] body = new JsonNode[1];
        Await.until("REST answers " + path, timeout, () -> {
            final RestResponse response = trader.get(path);
            body[0] = response.body();
            return response.status() == OK;
        });
        return RestResponses.parse(kind, body[0]);
    }
}
