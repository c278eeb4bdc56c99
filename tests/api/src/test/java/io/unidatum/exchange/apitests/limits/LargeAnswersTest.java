package io.unidatum.exchange.apitests.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.market.PooledSnapshots;
import io.unidatum.exchange.gateway.core.share.FairPool;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Message;

/**
 * Blocks a firm's share of the threads for large answers. Its large reads must then wait, which shows that no other
 * thread builds them, while orders and other reads go on.
 */
@Slow
@Timeout(120)
class LargeAnswersTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(68);

    private static final long LARGE = 68001;
    private static final long OTHER = 68002;
    private static final long OVER_FIX = 68003;
    private static final int BATCH = 50;
    private static final int ORDERS = 700;
    private static final String BOOK = "/api/v1/market/DEC68-USD/orderbook";

    private static EdgeGateway gateway;
    private static RestClient rest;
    private static long key;

    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @BeforeAll
    static void start() {
        key = SANDBOX.exchange().createApiKey(LARGE, true, true);
        gateway = FixGateways.start(SANDBOX);
        rest = SANDBOX.rest(gateway);
        place(LARGE, "DEC68/USD", ORDERS);
        place(OTHER, "ETH68/USD", 2 * BATCH);
    }

    @AfterEach
    void unblock() {
        release.complete(null);
    }

    @Test
    void shouldKeepOnlyTheFirmsOwnLargeReadsWaiting() {
        block(LARGE);
        final RestClient own = rest.as(LARGE);
        final SpotApiClient spot = new SpotApiClient(gateway.restPort(), key);
        final var page = inBackground(() -> own.get("/api/v1/orders?status=open"));
        final var longPage = inBackground(() -> own.get("/api/v1/orders?status=open&limit=500"));
        final var all = inBackground(() -> spot.send("GET", "openOrders", "symbol=DEC68USD"));
        try (WsClient account = WsClient.connect(gateway.webSocketPort())) {
            account.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"" + LARGE + "\"}");

            assertOrdersAndSmallReadsAreAnswered();
            assertThat(rest.as(OTHER).get("/api/v1/orders?status=open").json().get("orders"))
                    .hasSize(2 * BATCH);
            assertThat(List.of(page, longPage, all)).noneMatch(CompletableFuture::isDone);
            assertThat(account.unread()).noneMatch(message -> message.has("orders"));

            release.complete(null);
            assertThat(page.join().json().get("orders")).hasSize(100);
            assertThat(longPage.join().json().get("orders")).hasSize(500);
            assertThat(all.join().json()).hasSize(ORDERS);
            final JsonNode snapshot = account.next("account");
            assertThat(snapshot.get("orders")).hasSize(ORDERS);
            assertThat(snapshot.has("more_orders")).isFalse();
            assertThat(account.next().get("type").asText()).isEqualTo("subscribed");
        }
    }

    @Test
    void shouldKeepOnlyLargePublicReadsWaiting() {
        block(FairPool.PUBLIC);
        final var book = inBackground(() -> rest.get(BOOK + "?depth=1000"));
        final var depth = inBackground(() -> rest.get("/api/v3/depth?symbol=DEC68USD&limit=1000"));
        final var listed = inBackground(() -> rest.get("/api/v1/coingecko/orderbook?ticker_id=DEC68_USD"));
        try (WsClient api = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            api.send("{\"id\":1,\"method\":\"depth\",\"params\":{\"symbol\":\"DEC68USD\",\"limit\":1000}}");
            api.send("{\"id\":2,\"method\":\"depth\",\"params\":{\"symbol\":\"DEC68USD\",\"limit\":5}}");

            assertThat(api.next().get("id").asInt()).isEqualTo(2);
            assertOrdersAndSmallReadsAreAnswered();
            assertThat(List.of(book, depth, listed)).noneMatch(CompletableFuture::isDone);

            release.complete(null);
            assertThat(List.of(book, depth, listed))
                    .allSatisfy(response ->
                            assertThat(response.join().json().get("bids")).hasSize(ORDERS));
            assertThat(api.next().at("/result/bids")).hasSize(ORDERS);
        }
    }

    @Test
    void shouldKeepLargeSnapshotsOfMarketsWaiting() {
        block(PooledSnapshots.SUBSCRIBERS);
        final List<String> channels = List.of("orderbook", "level3", "level3_complete");
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            channels.forEach(channel -> client.send("{\"type\":\"subscribe\",\"channel\":\"" + channel
                    + "\",\"symbol\":\"DEC68/USD\"" + (channel.equals("orderbook") ? ",\"depth\":1000}" : "}")));

            assertOrdersAndSmallReadsAreAnswered();
            assertThat(client.unread()).noneMatch(message -> message.has("snapshot"));

            release.complete(null);
            channels.forEach(channel -> {
                final JsonNode snapshot = client.next(message -> message.has("snapshot"));
                assertThat(snapshot.get(snapshot.has("events") ? "events" : "bids"))
                        .hasSize(ORDERS);
            });
        }
    }

    @Test
    void shouldSendAMassStatusInSlicesThatNeverTakeBackAReport() {
        final String last = place(OVER_FIX, "BTC68/USD", 2 * BATCH).get(0);
        final long fixKey = SANDBOX.exchange().createApiKey(OVER_FIX, true, true);
        try (FixTrader trader = new FixTrader("DESK", fixKey, null, gateway.fixPort(FixPurpose.ORDERS))) {
            trader.awaitLogon();
            block(OVER_FIX);
            trader.send("AF", "584=first|585=7");
            trader.send("AF", "584=second|585=7");
            await().until(() -> !statuses(trader, "first").isEmpty());

            trader.send("F", "11=gone|37=" + last + "|55=BTC68USD");
            trader.report("gone", '4');
            assertThat(statuses(trader, "first")).hasSizeLessThan(2 * BATCH);

            release.complete(null);
            await().until(() -> statuses(trader, "second").size() == 2 * BATCH - 1);
            final List<Message> first = statuses(trader, "first");
            assertThat(first).hasSize(2 * BATCH);
            assertThat(List.of(37, 39, 911, 912))
                    .map(tag -> FixTrader.text(first.get(2 * BATCH - 1), tag))
                    .containsExactly(last, "4", "100", "Y");
        }
    }

    @Test
    void shouldRefuseAFirmThatHasTooManyLargeAnswersWaiting() {
        block(LARGE);
        for (int i = 0; i < 1_024; i++) {
            gateway.answers().build(LARGE, release::join);
        }

        final RestClient.Response refused = rest.as(LARGE).get("/api/v1/orders?status=open");

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.code()).isEqualTo("OVERLOADED");
        assertOrdersAndSmallReadsAreAnswered();
        release.complete(null);
        await().until(() -> rest.as(LARGE).get("/api/v1/orders?status=open").status() == 200);
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void shouldCompressABodyOfManySlicesAndStateItsLength(final HttpClient.Version version)
            throws IOException, InterruptedException {
        final HttpClient http = HttpClient.newBuilder().version(version).build();
        final HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + gateway.restPort() + "/api/v1/orders?status=open&limit=500"))
                .header("X-Test-Account", Long.toString(LARGE));

        final HttpResponse<byte[]> plain = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        final HttpResponse<byte[]> zipped =
                http.send(request.header("Accept-Encoding", "gzip").build(), HttpResponse.BodyHandlers.ofByteArray());

        assertThat(zipped.version()).isEqualTo(version);
        assertThat(plain.headers().firstValueAsLong("Content-Length")).hasValue(plain.body().length);
        assertThat(RestClient.JSON
                        .readTree(new GZIPInputStream(new ByteArrayInputStream(zipped.body())))
                        .get("orders"))
                .hasSize(500)
                .isEqualTo(RestClient.JSON.readTree(plain.body()).get("orders"));
    }

    /** Queues more tasks than there are threads, so that the account's later ones cannot start. */
    private void block(final long account) {
        final CompletableFuture<Void> started = new CompletableFuture<>();
        for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
            gateway.answers().build(account, () -> {
                started.complete(null);
                return release.join();
            });
        }
        started.join();
    }

    private static void assertOrdersAndSmallReadsAreAnswered() {
        final RestClient own = rest.as(LARGE);
        final String order =
                "{\"symbol\":\"ETH68/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":1}";
        final String id = own.post("/api/v1/orders", order).text("order_id");
        assertThat(own.delete("/api/v1/orders/" + id).status()).isEqualTo(200);
        assertThat(own.get("/api/v1/orders?status=open&limit=10").json().get("orders"))
                .hasSize(10);
        assertThat(own.get("/api/v1/account/balance").status()).isEqualTo(200);
        assertThat(rest.get(BOOK).json().get("bids")).hasSize(20);
    }

    private static List<Message> statuses(final FixTrader trader, final String request) {
        return trader.received.stream()
                .filter(message -> FixTrader.text(message, 584).equals(request))
                .toList();
    }

    private static CompletableFuture<RestClient.Response> inBackground(final Supplier<RestClient.Response> request) {
        return CompletableFuture.supplyAsync(request, task -> Daemons.start("reader", task));
    }

    /** Places bids at different prices, and returns their ids. */
    private static List<String> place(final long account, final String symbol, final int count) {
        final List<String> ids = new ArrayList<>();
        while (ids.size() < count) {
            final ObjectNode batch = RestClient.JSON.createObjectNode();
            final ArrayNode orders = batch.putArray("orders");
            for (int i = 1; i <= BATCH; i++) {
                orders.addObject()
                        .put("symbol", symbol)
                        .put("side", "buy")
                        .put("type", "limit")
                        .put("quantity", 1)
                        .put("price", ids.size() + i);
            }
            final List<String> placed = rest.as(account)
                    .post("/api/v1/orders/batch", batch.toString())
                    .json()
                    .findValuesAsText("order_id");
            assertThat(placed).hasSize(BATCH);
            ids.addAll(placed);
        }
        return ids;
    }
}
