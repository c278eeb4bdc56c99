package io.unidatum.exchange.apitests.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RandomTrading;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Reads history from two gateways during trading, and compares it with the journal. */
class HistoryOverRestTest {
    private static final ApiDescription API = new ApiDescription();
    private static final long NS_PER_MS = 1_000_000;
    private static final int ORDERS = 300;

    private static Exchange exchange;
    private static Books books;
    private static EdgeGateway first;
    private static EdgeGateway second;

    @BeforeAll
    static void start() {
        exchange = Exchange.launch(1);
        books = new Books(exchange);
        first = books.gateway();
        trade(1);
        // The second gateway starts from a state image, and has received no earlier market data.
        exchange.cluster().takeSnapshot();
        second = books.gateway();
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(first, second, books, exchange);
    }

    @Test
    @Slow
    void shouldHaveTheCandlesOfTheJournalAtEachGateway() {
        final List<JournalTrades.Trade> trades = JournalTrades.read(exchange.cluster(), trade(2));
        final long lastMs = trades.get(trades.size() - 1).timeNs() / NS_PER_MS;
        // Wait for a candle without trades, whose prices must equal the previous close.
        await().until(() -> System.currentTimeMillis() > lastMs + 2_000);
        final Map<String, Long> lengths = Map.of("1s", 1_000L, "1m", 60_000L, "5m", 300_000L, "1d", 86_400_000L);
        for (final Map.Entry<String, Long> length : lengths.entrySet()) {
            final String query = "/api/v1/candles?symbol=dec_usd&limit=1000&interval=" + length.getKey() + "&to="
                    + (lastMs / 1_000 + 2) * 1_000;
            final List<String> expected = candles(trades, length.getValue(), (lastMs / 1_000 + 2) * 1_000);
            for (final RestClient reader : readers()) {
                final JsonNode candles = get(reader, "/api/v1/candles", query).path("candles");
                assertThat(texts(candles)).as(length.getKey()).isEqualTo(expected);
                final String fromTheFirst = query.replace("limit=1000", "limit=1") + "&from=0";
                assertThat(texts(get(reader, "/api/v1/candles", fromTheFirst).path("candles")))
                        .as(length.getKey())
                        .isEqualTo(expected.subList(0, 1));
            }
        }
    }

    @Test
    @Slow
    void shouldNeitherLoseNorRepeatRowsBetweenPagesDuringTrading() {
        final List<String> trades = new ArrayList<>();
        final List<String> fills = new ArrayList<>();
        final long sequence;
        String afterTrade = "0";
        String afterFill = "0";
        try (RandomTrading trading = RandomTrading.begin(readers().get(0), 3)) {
            for (int page = 0; page < 60; page++) {
                final RestClient reader = readers().get(page % 2);
                afterTrade = read(reader, "/api/v1/market/{symbol}/trades", "trades", afterTrade, trades);
                afterFill = read(reader.as(1001), "/api/v1/account/fills", "fills", afterFill, fills);
            }
            trading.awaitOrders(1);
            trading.end();
            sequence = trading.acknowledged();
        }
        final List<JournalTrades.Trade> told = JournalTrades.read(exchange.cluster(), sequence);
        final String last = Long.toString(told.get(told.size() - 1).id());
        exchange.awaitSeen(sequence);
        final RestClient reader = readers().get(1);
        while (!afterTrade.equals(last)) {
            afterTrade = read(reader, "/api/v1/market/{symbol}/trades", "trades", afterTrade, trades);
        }
        int before = -1;
        while (fills.size() > before) {
            before = fills.size();
            afterFill = read(reader.as(1001), "/api/v1/account/fills", "fills", afterFill, fills);
        }
        assertThat(trades).isEqualTo(ids(told, 0));
        assertThat(fills).isEqualTo(ids(told, 1001));

        final List<String> newestFirst = new ArrayList<>();
        String query = "/api/v1/account/fills?limit=50";
        while (query != null) {
            final JsonNode page = get(reader.as(1001), "/api/v1/account/fills", query);
            page.path("fills")
                    .forEach(fill -> newestFirst.add(fill.path("trade_id").asText()));
            query = page.has("next_before")
                    ? "/api/v1/account/fills?limit=50&before="
                            + page.path("next_before").asText()
                    : null;
        }
        Collections.reverse(newestFirst);
        assertThat(newestFirst).isEqualTo(fills);
    }

    @Test
    @Slow
    void shouldServeCompletePagesHoweverFarBehindTheLedgerIs() {
        books.awaitWritten(trade(7));
        books.stopLedger();
        trade(8);
        try (EdgeGateway behind = books.gateway(Duration.ofMillis(200))) {
            final RestClient reader = new RestClient(behind.restPort());
            final String trades = "/api/v1/market/DEC-USD/trades?limit=10";
            assertThat(reader.get(trades + "&before=999999999").code()).isEqualTo("HISTORY_UNAVAILABLE");
            assertThat(get(reader, "/api/v1/market/{symbol}/trades", trades + "&after=0")
                            .path("trades"))
                    .hasSize(10);
            for (final Map.Entry<String, String> list :
                    Map.of("fills", "fills", "ledger", "entries").entrySet()) {
                final String path = "/api/v1/account/" + list.getKey();
                final RestClient owner = reader.as(1001);
                assertThat(owner.get(path + "?limit=10").code()).isEqualTo("HISTORY_UNAVAILABLE");
                assertThat(get(owner, path, path + "?limit=10&after=0").path(list.getValue()))
                        .as(path)
                        .isNotEmpty();
            }
        } finally {
            books.startLedger();
        }
    }

    @Test
    @Slow
    void shouldFilterHistoryByPeriod() {
        final List<JournalTrades.Trade> trades = JournalTrades.read(exchange.cluster(), trade(4));
        final long fromMs = trades.get(trades.size() / 3).timeNs() / NS_PER_MS;
        final long toMs = trades.get(2 * trades.size() / 3).timeNs() / NS_PER_MS;
        final String period = "limit=1000&after=0&from=" + fromMs + "&to=" + toMs;
        final List<String> expected = trades.stream()
                .filter(trade -> trade.timeNs() >= fromMs * NS_PER_MS && trade.timeNs() < toMs * NS_PER_MS)
                .map(trade -> Long.toString(trade.id()))
                .limit(1000)
                .toList();
        for (final RestClient reader : readers()) {
            final JsonNode page =
                    get(reader, "/api/v1/market/{symbol}/trades", "/api/v1/market/DEC-USD/trades?" + period);
            assertThat(ids(page.path("trades"), "trade_id")).isEqualTo(expected).isNotEmpty();

            final JsonNode all = get(reader.as(1002), "/api/v1/orders", "/api/v1/orders?limit=500&after=0");
            final JsonNode some = get(
                    reader.as(1002), "/api/v1/orders", "/api/v1/orders?" + period.replace("limit=1000", "limit=500"));
            final List<String> accepted = new ArrayList<>();
            all.path("orders").forEach(order -> {
                final long timeMs =
                        Instant.parse(order.path("created_at").asText()).toEpochMilli();
                if (timeMs >= fromMs && timeMs < toMs) {
                    accepted.add(order.path("order_id").asText());
                }
            });
            assertThat(ids(some.path("orders"), "order_id")).startsWith(accepted.toArray(String[]::new));
        }
    }

    @Test
    void shouldListTheCauseOfEachBalanceChange() {
        trade(5);
        final RestClient reader = readers().get(1).as(1003);
        final Map<String, BigDecimal> sums = new TreeMap<>();
        String query = "/api/v1/account/ledger?limit=100&after=0";
        while (query != null) {
            final JsonNode page = get(reader, "/api/v1/account/ledger", query);
            for (final JsonNode entry : page.path("entries")) {
                sums.merge(
                        entry.path("asset").asText(),
                        new BigDecimal(entry.path("amount").asText()),
                        BigDecimal::add);
                final String kind = entry.path("kind").asText();
                assertThat(entry.has(kind.equals("trade") || kind.equals("fee") ? "trade_id" : kind + "_id"))
                        .as(entry.toString())
                        .isTrue();
            }
            query = page.has("next_after")
                    ? "/api/v1/account/ledger?limit=100&after="
                            + page.path("next_after").asText()
                    : null;
        }
        final JsonNode balances = reader.get("/api/v1/account/balance").json().path("balances");
        assertThat(balances).isNotEmpty();
        balances.forEach(
                balance -> assertThat(sums.getOrDefault(balance.path("asset").asText(), BigDecimal.ZERO))
                        .isEqualByComparingTo(balance.path("total").asText()));
    }

    @Test
    void shouldFollowTheRunningCandleOverWebSocket() {
        try (WsClient socket = WsClient.connect(second.webSocketPort())) {
            socket.send("{\"type\":\"subscribe\",\"channel\":\"candles\",\"symbol\":\"DEC/USD\","
                    + "\"interval\":\"1s\",\"id\":7}");
            final JsonNode snapshot = socket.next("candles");
            assertThat(snapshot.path("snapshot").asBoolean()).isTrue();
            assertThat(socket.next("subscribed").toString())
                    .isEqualTo("{\"type\":\"subscribed\",\"id\":7,\"channel\":\"candles\",\"symbol\":\"DEC/USD\","
                            + "\"interval\":\"1s\"}");
            trade(6);
            final JsonNode traded =
                    socket.next(message -> "candles".equals(message.path("type").asText())
                            && message.at("/candles/0/closed").asBoolean()
                            && message.at("/candles/0/trades").asInt() > 0);
            final String start = traded.at("/candles/0/start").asText();
            final JsonNode read = get(
                            readers().get(0),
                            "/api/v1/candles",
                            "/api/v1/candles?symbol=DEC/USD&interval=1s&limit=1&from=" + start)
                    .at("/candles/0");
            assertThat(traded.at("/candles/0")).isEqualTo(read);
        }
    }

    @Test
    void shouldAnswerAboutAllMarketsAtOnce() {
        final RestClient reader = readers().get(0);
        assertThat(get(reader, "/api/v1/market/tickers", "/api/v1/market/tickers")
                        .path("tickers"))
                .hasSize(reader.get("/api/v1/market/symbols")
                        .json()
                        .path("symbols")
                        .size());
        final JsonNode best = get(reader, "/api/v1/market/best-prices", "/api/v1/market/best-prices?symbol=DEC-USD");
        assertThat(best.at("/best_prices/0/symbol").asText()).isEqualTo("DEC/USD");
        final JsonNode average =
                get(reader, "/api/v1/market/{symbol}/average-price", "/api/v1/market/DEC-USD/average-price");
        assertThat(new BigDecimal(average.path("price").asText())).isBetween(new BigDecimal(95), new BigDecimal(105));
        get(reader, "/api/v1/market/{symbol}/ticker", "/api/v1/market/DEC-USD/ticker");
        assertThat(get(reader, "/api/v1/ping", "/api/v1/ping")).isEmpty();
    }

    @Test
    void shouldExportTheSameRowsAsThePages() {
        final RestClient reader = readers().get(1).as(1002);
        final List<String> ids = new ArrayList<>();
        String after = "0";
        int before = -1;
        while (ids.size() > before) {
            before = ids.size();
            after = read(reader, "/api/v1/account/fills", "fills", after, ids);
        }
        final RestClient.Response file = reader.get("/api/v1/account/fills.csv?zone=America/New_York");
        assertThat(file.header("Content-Disposition")).isEqualTo("attachment; filename=\"fills.csv\"");
        final List<String> lines = file.http().body().lines().toList();
        assertThat(lines.get(0)).startsWith("time,utc_time,symbol,side,price,quantity,");
        assertThat(lines.stream().skip(1).map(line -> line.split(",")[10])).containsExactlyElementsOf(ids);

        assertThat(reader.get("/api/v1/account/statement.csv").http().body().lines())
                .hasSizeGreaterThan(3 * ids.size());
        assertThat(reader.get("/api/v1/account/deposits.csv").http().body().lines())
                .hasSizeGreaterThan(1);
        assertThat(reader.get("/api/v1/account/withdrawals.csv").http().body())
                .startsWith("requested,utc_requested,asset,amount,");
        assertThat(reader.get("/api/v1/account/fills.csv?to=2020-01-01")
                        .http()
                        .body()
                        .lines())
                .hasSize(1);
        assertThat(reader.get("/api/v1/account/fills.csv?zone=Mars").code()).isEqualTo("INVALID_PARAMETER");
    }

    @Test
    void shouldLeadFromTheOpeningBalanceThroughEachEntryToTheClosingBalance() {
        final RestClient reader = readers().get(0).as(1001);
        final String ledger = "/api/v1/account/ledger";
        final JsonNode all = get(reader, ledger, ledger + "?asset=USD&after=0&limit=90&balances=true")
                .path("entries");
        BigDecimal total = BigDecimal.ZERO;
        for (final JsonNode entry : all) {
            total = total.add(new BigDecimal(entry.path("amount").asText()));
            assertThat(new BigDecimal(entry.path("balance").asText())).isEqualByComparingTo(total);
        }
        final String from = all.get(all.size() / 3).path("time").asText();
        final String to = all.get(all.size() - 1).path("time").asText();
        final String period = "?asset=USD&from=" + from + "&to=" + to;
        final String opening = balanceBefore(all, from);
        final String closing = balanceBefore(all, to);

        final String statement = "/api/v1/account/statement";
        assertThat(get(reader, statement, statement + period).path("balances").toString())
                .isEqualTo("[{\"asset\":\"USD\",\"opening\":\"" + opening + "\",\"closing\":\"" + closing + "\"}]");
        assertThat(lines(reader, "/api/v1/account/balances.csv" + period).get(1))
                .startsWith("USD," + opening + "," + closing + ",");
        final List<String> lines = lines(reader, statement + ".csv" + period + "&balances=true&firm=true");
        assertThat(lines.get(0)).endsWith(",reference,reason,sequence,account,payment_reference,label,balance");
        assertThat(lines.get(lines.size() - 1)).endsWith(",1001,,," + closing);
    }

    private static String balanceBefore(final JsonNode entries, final String time) {
        return entries.valueStream()
                .filter(entry -> entry.path("time").asText().compareTo(time) < 0)
                .map(entry -> entry.path("balance").asText())
                .reduce("0", (earlier, later) -> later);
    }

    private static List<String> lines(final RestClient reader, final String file) {
        return reader.get(file).http().body().lines().toList();
    }

    @Test
    void shouldIncludeTheDayOfThroughButNotThatOfTo() {
        final RestClient reader = readers().get(0).as(1001);
        final String fills = "/api/v1/account/fills";
        final String first =
                reader.get(fills + "?after=0").json().at("/fills/0/time").asText();
        for (final String zone : List.of("UTC", "Pacific/Kiritimati", "Pacific/Pago_Pago")) {
            final LocalDate day = LocalDate.ofInstant(Instant.parse(first), ZoneId.of(zone));
            final String query = "?zone=" + zone + "&from=" + day;
            assertThat(reader.get(fills + query + "&through=" + day).json().path("fills"))
                    .isNotEmpty();
            assertThat(reader.get(fills + query + "&to=" + day).json().path("fills"))
                    .isEmpty();
            assertThat(lines(reader, fills + ".csv" + query + "&through=" + day))
                    .hasSizeGreaterThan(1);
            assertThat(lines(reader, fills + ".csv?zone=" + zone + "&through=" + day.minusDays(1)))
                    .hasSize(1);
        }
        for (final String wrong : List.of(
                fills + "?to=2027-01-01&through=2026-12-31",
                fills + ".csv?through=2026-12-31T12:00:00Z",
                "/api/v1/candles?symbol=DEC-USD&through=2026-02-30",
                "/api/v1/account/statement?from=2026-12-31&through=2026-01-01")) {
            assertThat(reader.get(wrong).code()).as(wrong).isEqualTo("INVALID_PARAMETER");
        }
    }

    @Test
    void shouldIdentifyErrorInAnInvalidQuery() {
        final RestClient reader = readers().get(0);
        for (final Map.Entry<String, String> wrong : Map.of(
                        "/api/v1/candles", "MISSING_FIELD",
                        "/api/v1/candles?symbol=DEC-USD&interval=7m", "INVALID_INTERVAL",
                        "/api/v1/candles?symbol=DEC-USD&from=1769860800", "INVALID_PARAMETER",
                        "/api/v1/candles?symbol=DEC-USD&from=yesterday", "INVALID_PARAMETER",
                        "/api/v1/candles?symbol=DEC-USD&limit=1001", "INVALID_PARAMETER",
                        "/api/v1/candles?symbol=NO-NO", "UNKNOWN_SYMBOL",
                        "/api/v1/account/fills?after=-1", "INVALID_PARAMETER",
                        "/api/v1/account/ledger?asset=NONE", "UNKNOWN_ASSET")
                .entrySet()) {
            assertThat(reader.get(wrong.getKey()).code()).as(wrong.getKey()).isEqualTo(wrong.getValue());
        }
    }

    private static List<RestClient> readers() {
        return List.of(new RestClient(first.restPort()), new RestClient(second.restPort()));
    }

    /** Places orders at random, and returns the sequence of the last event. */
    private static long trade(final long seed) {
        try (RandomTrading trading = RandomTrading.begin(new RestClient(first.restPort()), seed)) {
            trading.awaitOrders(ORDERS);
            trading.end();
            exchange.awaitSeen(trading.acknowledged());
            return trading.acknowledged();
        }
    }

    /** Sends a request, and checks the response against the OpenAPI document. */
    private static JsonNode get(final RestClient reader, final String path, final String query) {
        final RestClient.Response response = reader.get(query);
        assertThat(response.status()).as(query + " " + response.json()).isEqualTo(200);
        assertThat(API.differences("GET", path, response.status(), response.json()))
                .as(query)
                .isEmpty();
        assertThat(response.json().has("warning")).as(query).isFalse();
        return response.json();
    }

    /** Reads the page after an id, and returns the last id that was read. */
    private static String read(
            final RestClient reader, final String path, final String list, final String after, final List<String> ids) {
        final JsonNode page = get(reader, path, path.replace("{symbol}", "DEC-USD") + "?limit=17&after=" + after);
        ids.addAll(ids(page.path(list), "trade_id"));
        return ids.isEmpty() ? after : ids.get(ids.size() - 1);
    }

    private static List<String> ids(final JsonNode list, final String field) {
        final List<String> ids = new ArrayList<>();
        list.forEach(item -> ids.add(item.path(field).asText()));
        return ids;
    }

    private static List<String> ids(final List<JournalTrades.Trade> trades, final long account) {
        return trades.stream()
                .filter(trade -> account == 0 || trade.isOf(account))
                .map(trade -> Long.toString(trade.id()))
                .toList();
    }

    private static List<String> texts(final JsonNode candles) {
        final List<String> texts = new ArrayList<>();
        candles.forEach(candle -> texts.add(Instant.parse(candle.path("start").asText())
                        .toEpochMilli()
                + " " + candle.path("open").asText() + " " + candle.path("high").asText() + " "
                + candle.path("low").asText() + " " + candle.path("close").asText() + " "
                + candle.path("volume").asText() + " "
                + candle.path("quote_volume").asText() + " "
                + candle.path("taker_buy_volume").asText() + " "
                + candle.path("trades").asText()));
        return texts;
    }

    /** Computes the expected candles directly from the trades. */
    private static List<String> candles(
            final List<JournalTrades.Trade> trades, final long lengthMs, final long beforeMs) {
        final Map<Long, List<JournalTrades.Trade>> byStart = trades.stream()
                .collect(Collectors.groupingBy(
                        trade -> trade.timeNs() / NS_PER_MS / lengthMs * lengthMs, TreeMap::new, Collectors.toList()));
        final List<String> candles = new ArrayList<>();
        BigDecimal close = null;
        for (long start = trades.get(0).timeNs() / NS_PER_MS / lengthMs * lengthMs;
                start < beforeMs;
                start += lengthMs) {
            final List<JournalTrades.Trade> own = byStart.getOrDefault(start, List.of());
            final List<BigDecimal> prices = own.isEmpty()
                    ? List.of(close)
                    : own.stream().map(JournalTrades.Trade::price).toList();
            close = prices.get(prices.size() - 1);
            candles.add(start + " " + text(prices.get(0)) + " " + text(Collections.max(prices)) + " "
                    + text(Collections.min(prices)) + " " + text(close) + " "
                    + text(sum(own.stream().map(JournalTrades.Trade::quantity).toList())) + " "
                    + text(sum(own.stream()
                            .map(trade -> trade.quantity().multiply(trade.price()))
                            .toList()))
                    + " "
                    + text(sum(own.stream()
                            .filter(JournalTrades.Trade::takerBuys)
                            .map(JournalTrades.Trade::quantity)
                            .toList()))
                    + " " + own.size());
        }
        return candles.subList(Math.max(0, candles.size() - 1_000), candles.size());
    }

    private static BigDecimal sum(final List<BigDecimal> values) {
        return values.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static String text(final BigDecimal value) {
        return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
    }
}
