package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.judge.ChainJudge;
import io.unidatum.exchange.drills.load.ChainLoad;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.driver.stream.WsConnection;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests the whole system, from REST to PostgreSQL, Redis, the WebSocket feed and the DeCoin chain. */
@UsesSharedExchange
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WholeSystemTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private static String restingId;
    private static long tradeSequence;

    private final RunningExchange exchange;

    WholeSystemTest(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    @Test
    @Order(1)
    void shouldCarryATradeFromRestToEveryConsumer() throws Exception {
        SharedExchange.createMarket(exchange, 40, "DEC/ETH", "DEC/USD");
        final List<JsonNode> messages = new CopyOnWriteArrayList<>();
        final FollowedBook followed = new FollowedBook();
        try (WsConnection feed = openFeed(messages, followed)) {
            send(feed, "{\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"DEC/ETH\",\"depth\":20}");
            send(feed, "{\"type\":\"subscribe\",\"channel\":\"trades\",\"symbol\":\"DEC/ETH\"}");
            for (final String channel : List.of("orderbook", "trades")) {
                await("subscribed to " + channel).atMost(SOON).until(() -> messages.stream()
                        .filter(m -> m.path("type").asText().equals("subscribed"))
                        .anyMatch(m -> m.path("channel").asText().equals(channel)));
            }

            final Trader seller = exchange.trader(1007);
            final Trader buyer = exchange.trader(1008);
            final RestResponse sell = seller.place(Trader.limit("DEC/ETH", "sell", "10", "100.00"));
            assertThat(sell.status()).as(sell.toString()).isEqualTo(201);
            assertThat(sell.text("status")).isEqualTo("new");
            restingId = sell.text("order_id");

            final RestResponse buy = buyer.place(Trader.limit("DEC/ETH", "buy", "4", "101"));
            assertThat(buy.status()).as(buy.toString()).isEqualTo(201);
            final String buyId = buy.text("order_id");
            assertThat(buy.text("status")).isEqualTo("filled");
            assertThat(buy.text("filled_quantity")).isEqualTo("4");
            assertThat(buy.text("average_price")).isEqualTo("100");
            final JsonNode fill = buy.body().path("fills").path(0);
            assertThat(fill.path("price").asText()).isEqualTo("100");
            assertThat(fill.path("role").asText()).isEqualTo("taker");
            final String tradeId = fill.path("trade_id").asText();

            final RestResponse resting = seller.get("/api/v1/orders/" + restingId);
            assertThat(resting.text("status")).isEqualTo("partially_filled");
            assertThat(resting.text("remaining_quantity")).isEqualTo("6");

            await("the trade on the WebSocket").atMost(SOON).until(() -> messages.stream()
                    .anyMatch(m -> m.toString().contains("\"" + tradeId + "\"")));
            final String expectedBook = "bids [] asks [[\"100\",\"6\"]]";
            await("the book on the WebSocket").atMost(SOON).until(() -> expectedBook.equals(followed.toString()));
            assertThat(FollowedBook.describe(
                            seller.get("/api/v1/market/DEC-ETH/orderbook").body()))
                    .isEqualTo(expectedBook);

            tradeSequence = Long.parseLong(buy.text("sequence"));
            final LedgerQueries database = new LedgerQueries(exchange);
            database.awaitSequence(tradeSequence, Duration.ofSeconds(90));
            assertThat(database.number("SELECT count(*) FROM trades WHERE trade_id = " + tradeId))
                    .isEqualTo(1);
            assertThat(database.pairs("SELECT order_id, filled_quantity FROM orders WHERE instrument_id = 40"))
                    .isEqualTo(Map.of(restingId, "400000000", buyId, "400000000"));
            assertThat(database.number("SELECT count(*) FROM ledger_imbalances"))
                    .isZero();
            assertThat(database.number("SELECT count(*) FROM balance_differences"))
                    .isZero();

            final RedisURI redis = RedisURI.builder()
                    .withHost("127.0.0.1")
                    .withPort(exchange.ports().redis())
                    .withPassword(exchange.secret("redis.password").toCharArray())
                    .build();
            try (RedisClient client = RedisClient.create(redis);
                    StatefulRedisConnection<String, String> connection = client.connect()) {
                await("the last price in Redis").atMost(SOON).until(() -> {
                    final String ticker = String.valueOf(connection.sync().get("md:ticker:DEC/ETH"));
                    return ticker.contains("\"100\"");
                });
            }
        }
    }

    @Test
    @Order(2)
    void shouldSettleOnTheDecoinNode() {
        awaitSettled(tradeSequence);
    }

    private void awaitSettled(final long sequence) {
        await("custody equals the ledger").atMost(Duration.ofSeconds(90)).until(() -> {
            final JsonNode decoin = exchange.health().at("/components/decoin");
            return decoin.path("custody_difference").asText("?").equals("0")
                    && decoin.path("pending_transfers").asInt(-1) == 0
                    && decoin.at("/settlement/journalSequence").asLong() >= sequence;
        });
    }

    @Test
    @Order(2)
    @Needs(Tool.ANVIL)
    void shouldCreditAndPayEtherAndTokensThroughTheVault() throws Exception {
        final EthereumDevnet node = exchange.ethereum().orElseThrow();
        final long sequence = new LedgerQueries(exchange).sequence();
        final ChainLoad load = new ChainLoad(exchange, node, 2);
        load.call();
        await("the chain has the deposits")
                .atMost(SOON)
                .until(() -> load.onChain().size() == 2);
        final Verdict verdict = new Verdict();
        new ChainJudge(exchange, node, SOON).judge(load, sequence, verdict);
        assertThat(verdict.problems()).isEmpty();
    }

    /** Uses a market whose quote asset is DEC, so that the rebate is paid in DEC. */
    @Test
    @Order(3)
    @Slow
    void shouldSettleATransferToASubAccountAndARebate() throws Exception {
        SharedExchange.createMarket(exchange, 41, "ETH/DEC", "ETH/USD");
        SharedExchange.admin(exchange, "market-fees", "ETH/DEC", "0", "-0.1%", "0.3%");
        final String sub = SharedExchange.admin(exchange, "sub-account", "1095", "desk")
                .replaceFirst("(?s).*Sub-account ([0-9]+) .*", "$1");
        final Trader master = exchange.trader(1095);
        final RestResponse transfer = master.post(
                "/api/v1/account/transfers",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("from_account", "1095")
                        .put("to_account", sub)
                        .put("asset", "DEC")
                        .put("amount", "250"),
                UUID.randomUUID().toString());
        assertThat(transfer.status()).as(transfer.toString()).isEqualTo(201);
        assertThat(master.place(Trader.limit("ETH/DEC", "sell", "10", "100")).status())
                .isEqualTo(201);
        final RestResponse buy = exchange.trader(1096).place(Trader.limit("ETH/DEC", "buy", "10", "100"));
        assertThat(buy.text("status")).as(buy.toString()).isEqualTo("filled");

        awaitSettled(Long.parseLong(buy.text("sequence")));
        final LedgerQueries database = new LedgerQueries(exchange);
        assertThat(database.pairs("SELECT account_id || ' ' || kind, sum(amount)::float FROM ledger_entries_decimal"
                        + " WHERE asset = 'DEC' AND sequence >= " + transfer.text("transfer_id") + " GROUP BY 1"))
                .isEqualTo(Map.of(
                        "1095 transfer",
                        "-250",
                        sub + " transfer",
                        "250",
                        "1095 trade",
                        "1000",
                        "1096 trade",
                        "-1000",
                        "1095 fee",
                        "1",
                        "1096 fee",
                        "-3",
                        "1 fee",
                        "2"));
        assertThat(database.pairs("SELECT kind_index, confirmed FROM settlement_wallets WHERE kind = 'custody'"))
                .isEqualTo(database.pairs("SELECT account_id % 8, sum(available + held) FROM balances"
                        + " WHERE asset_id = 1 AND account_id <> 3 GROUP BY 1"));
        // The command compares the state machine with the ledger, and the wallets with the chain; a difference makes it
        // fail.
        exchange.run(0, "reconcile");
    }

    @Test
    @Order(3)
    void shouldRefuseInvalidRequestsWithAReason() {
        final Trader trader = exchange.trader(1003);
        final RestResponse poor = trader.place(Trader.limit("BTC/USD", "buy", "2000", "60000"));
        assertThat(poor.status()).isEqualTo(422);
        assertThat(poor.errorCode()).isEqualTo("INSUFFICIENT_BALANCE");
        assertThat(trader.place(Trader.limit("DEC/USD", "buy", "1", "100.00001"))
                        .errorCode())
                .isEqualTo("PRICE_NOT_ON_TICK");
        assertThat(trader.place(Trader.limit("XRP/USD", "buy", "1", "1")).errorCode())
                .isEqualTo("UNKNOWN_SYMBOL");
        assertThat(trader.cancel(restingId).status())
                .as("somebody else's order")
                .isEqualTo(404);
    }

    @Test
    @Order(4)
    @Slow
    void shouldRunTheFirstProgramOfTheBinaryPortAsTyped(@TempDir final Path programs) throws Exception {
        FirstProgram.of("docs/developers/binary-api.md")
                .with(
                        "\"localhost\", 8100",
                        "\"localhost\", " + exchange.ports().binary(0))
                .shouldPrintTheDocumentedOutput(programs, "trader-client");
    }

    @Test
    @Order(4)
    @Needs(Tool.ANVIL) // Without a network, the ledger has no network metrics.
    void shouldExportEveryMetricThatAlertsAndDashboardsUse() {
        await().atMost(SOON).untilAsserted(() -> assertThat(ObservedMetrics.missingIn(exchange.metrics()))
                .isEmpty());
    }

    @Test
    @Order(4)
    void shouldOpenSocketsOnlyOnBindHost() throws IOException {
        final Map<String, Set<String>> addresses = new TreeMap<>();
        for (final Map.Entry<String, Long> process : exchange.processes().all().entrySet()) {
            addresses.put(process.getKey(), OpenSockets.localAddresses(process.getValue()));
        }

        assertThat(addresses).containsKeys("node-0", "market-data", "ledger", "redis", "postgres");
        assertThat(addresses.get("node-0")).isNotEmpty();
        assertThat(addresses).allSatisfy((name, own) -> assertThat(own).as(name).isSubsetOf(exchange.host()));
    }

    @Test
    @Order(4)
    void shouldKeepItsFilesFromOtherUsers() throws IOException {
        for (final String name : List.of("", "node-0", "node-0/cluster/recording.log", "logs", "run/pids")) {
            assertThat(PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(exchange.dataFolder().resolve(name))))
                    .as(name)
                    .endsWith("------");
        }
    }

    @Test
    @Order(4)
    void shouldFailPreflightForDevelopmentSettings() {
        final String said = exchange.run(1, "preflight", "node", "gateway", "market-data", "ledger");

        assertThat(said.lines().filter(line -> line.startsWith("FAILED")))
                .allMatch(line -> line.startsWith("FAILED  operator.key")
                        || line.startsWith("FAILED  ENABLE_TEST_ACCOUNTS")
                        || line.startsWith("FAILED  DECOIN_DEVELOPMENT_FUNDING"))
                .hasSize(3);
        assertThat(said).contains("OK      PostgreSQL: version", "OK      Redis: ", "node's ports: already running");
        final Map<String, String> broken = Map.of(
                "BACKUP_FOLDER",
                        exchange.dataFolder()
                                .resolve("secrets/operator.key/backups")
                                .toString(),
                "BACKUP_REPOSITORY", exchange.dataFolder().resolve("off-site").toString());
        assertThat(exchange.run(broken, 1, "preflight", "accounts", "backups"))
                .contains("FAILED  MAIL_SERVER", "FAILED  BACKUP_FOLDER", "FAILED  BACKUP_REPOSITORY");
    }

    /** Opens a WebSocket that collects all its messages, and applies those of the channel orderbook to the book. */
    private WsConnection openFeed(final List<JsonNode> messages, final FollowedBook book) {
        final ObjectMapper mapper = new ObjectMapper();
        final WsConnection.Listener listener = new WsConnection.Listener() {
            @Override
            public void onText(final String text) {
                final JsonNode message;
                try {
                    message = mapper.readTree(text);
                } catch (final JsonProcessingException ex) {
                    throw new IllegalStateException("not JSON: " + text, ex);
                }
                if ("orderbook".equals(message.path("type").asText())) {
                    book.apply(message);
                }
                messages.add(message);
            }
        };
        final URI uri = URI.create("ws://127.0.0.1:" + exchange.ports().webSocket(0) + "/");
        return WsConnection.open(exchange.http().newWebSocketBuilder(), uri, listener)
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    private static void send(final WsConnection feed, final String message) {
        feed.send(message).orTimeout(10, TimeUnit.SECONDS).join();
    }
}
