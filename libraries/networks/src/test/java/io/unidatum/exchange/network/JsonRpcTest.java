package io.unidatum.exchange.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class JsonRpcTest {
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private HttpServer server;
    private String authorization;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(executor);
        server.start();
    }

    @AfterEach
    void stop() {
        ended.countDown();
        server.stop(0);
        executor.shutdownNow();
    }

    @Test
    void shouldLogInAndReadTheResult() throws IOException {
        answer(200, "{\"jsonrpc\":\"2.0\",\"id\":1,\"error\":null,\"result\":{\"height\":7}}");
        assertThat(node().call("getinfo").path("height").asInt()).isEqualTo(7);
        assertThat(authorization).isEqualTo("Basic dXNlcjpzZWNyZXQ=");
    }

    @Test
    void shouldReadACookieFileForEveryRequest(@TempDir final Path folder) throws IOException {
        answer(200, "{\"id\":1,\"result\":7}");
        final Path cookie = folder.resolve("my .cookie");
        final JsonRpc node =
                new JsonRpc(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/path-key#cookie="
                        + cookie.toString().replace(" ", "%20")));
        assertThatThrownBy(() -> node.call("getinfo")).hasMessageContaining("there is no cookie file");
        Files.writeString(cookie, "some secret\nof another program");
        assertThatThrownBy(() -> node.call("getinfo"))
                .hasMessageContaining("is not a cookie file")
                .hasMessageNotContaining("secret");

        for (final String credentials : List.of("__cookie__:first", "__cookie__:second")) {
            Files.writeString(cookie, credentials);
            node.call("getinfo");
            assertThat(new String(
                            Base64.getDecoder().decode(authorization.substring("Basic ".length())),
                            StandardCharsets.UTF_8))
                    .isEqualTo(credentials);
        }
    }

    @ParameterizedTest
    @CsvSource({"401,'',refuses the credentials", "403,'',rpcwhitelist", "503,Work queue depth exceeded,rpcworkqueue"})
    void shouldExplainTheRefusalsOfABitcoinNode(final int status, final String body, final String advice) {
        answer(status, body);
        assertRefused(advice);
    }

    @Test
    void shouldExplainAMissingResultWithoutRevealingSecrets() {
        answer(500, "{\"result\":null,\"error\":{\"code\":-5,\"message\":\"no such method\"}}");
        assertRefused("refuses getinfo: no such method");
        answer(401, "");
        assertRefused("HTTP 401");
        answer(200, "<html>");
        assertRefused("a body that is not JSON");
        answer(200, "{\"result\":{\"a\":");
        assertRefused("a body that is not JSON");
        answer(200, "{}");
        assertRefused("HTTP 200");
    }

    @Test
    void shouldNotWaitForANodeThatHangsInTheMiddle() {
        server.createContext("/hangs", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
            try {
                ended.await();
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        });
        final URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/hangs");
        assertThatThrownBy(() -> new JsonRpc(url, Duration.ofMillis(300)).call("getinfo"))
                .isInstanceOf(NodeException.class)
                .hasMessageContaining("has not answered for");
    }

    @Test
    void shouldPassOnTheNodesError() {
        answer(200, "{\"error\":{\"code\":3,\"message\":\"execution reverted: rate limit\",\"data\":\"0x08\"}}");
        assertThatThrownBy(() -> node().call("eth_call"))
                .isInstanceOfSatisfying(NodeException.class, failure -> assertThat(failure.rpcError())
                        .contains(new RpcError(3, "execution reverted: rate limit", "0x08")));
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 200})
    void shouldKeepAllCallersAwayForAsLongAsTheNodeDemands(final int status) {
        final AtomicInteger requests = new AtomicInteger();
        server.createContext("/limited", exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().set("Retry-After", "600");
            write(exchange, status, status == 200 ? "{\"error\":{\"code\":429,\"message\":\"slow down\"}}" : "");
        });
        final URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/limited/" + status);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> new JsonRpc(url).call("getinfo")).hasMessageContaining("limits the rate");
        }
        assertThat(requests).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({
        "eth_call, -32005, 'daily request count exceeded, request rate limited', true",
        "eth_call, -32007, 100/second request limit reached - reduce calls per second, true",
        "eth_call, -32008, 3000/minute request limit reached, true",
        "eth_call, -32009, limit reached, true",
        "eth_call, -32012, credits limited to 6000/sec, true",
        "eth_call, -32016, Your IP has exceeded its rate limit, true",
        "eth_getBalance, -32000, Too Many Requests, true",
        "eth_estimateGas, -32000, rate limit, false",
        "eth_call, -32016, execution reverted: rate limit, false",
        "eth_call, -32005, Number of requests exceeds max batch size, false",
        "eth_call, -32007, Request is too big, false",
        "eth_sendRawTransaction, -32009, Gas price below configured minimum gas price, false",
        "eth_sendRawTransaction, -32000, sender is over rate limit, false"
    })
    void shouldRecogniseAProvidersRateLimit(
            final String method, final int code, final String message, final boolean isRateLimit) {
        server.createContext("/limited", exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "600");
            write(exchange, 200, "{\"error\":{\"code\":%d,\"message\":\"%s\"}}".formatted(code, message));
        });
        // Pauses are shared by URL, and a later case may get the same port.
        final URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/limited/" + method + code);

        assertThatThrownBy(() -> new JsonRpc(url).call(method))
                .hasMessageContaining(isRateLimit ? "limits the rate of requests" : message);
    }

    /** A provider refuses all calls of a batch of over three, or only those beyond the third. */
    @ParameterizedTest
    @CsvSource({
        "500, 0, Batch of more than 3 requests are not allowed on free plan",
        "200, 0, batches are unavailable on this plan",
        "200, 0, not on this plan",
        "200, 3, not on this plan"
    })
    void shouldShrinkABatchThatIsRefusedCallByCall(final int status, final int served, final String message)
            throws IOException {
        server.createContext("/path-key", exchange -> {
            final JsonNode request =
                    new ObjectMapper().readTree(exchange.getRequestBody().readAllBytes());
            final List<JsonNode> calls = request.findParents("method");
            final boolean isLong = calls.size() > 3;
            final List<String> replies = calls.stream()
                    .map(call -> isLong && call.path("id").asInt() > served
                            ? "{\"id\":%s,\"error\":{\"code\":31,\"message\":\"%s\"}}"
                                    .formatted(call.get("id"), message)
                            : "{\"id\":%s,\"result\":%s}".formatted(call.get("id"), call.at("/params/0")))
                    .toList();
            write(exchange, isLong ? status : 200, request.isArray() ? replies.toString() : replies.get(0));
        });
        final List<Integer> numbers = IntStream.range(0, 13).boxed().toList();

        assertThat(node().callAll(numbers.stream()
                        .map(each -> RpcCall.of("echo", each))
                        .toList()))
                .map(JsonNode::asInt)
                .isEqualTo(numbers);
    }

    @Test
    void shouldNameRpcallowipIfTheNodeHangsUp() {
        server.createContext("/path-key", HttpExchange::close);
        assertRefused("rpcallowip");
    }

    @Test
    void shouldRepeatAFailedRequestWithinABound() throws IOException {
        final AtomicInteger failures = new AtomicInteger(3);
        server.createContext("/path-key", exchange -> {
            final boolean fails = failures.getAndDecrement() > 0;
            write(exchange, fails ? 503 : 200, fails ? "" : "{\"result\":7}");
        });
        assertThat(node().call("getinfo").asInt()).isEqualTo(7);

        failures.set(10);
        assertRefused("HTTP 503");
        assertThat(failures).hasValue(6);
    }

    @Test
    void shouldDistinguishACallThatIsTooHeavyFromANodeThatIsDown() throws IOException {
        server.createContext("/path-key", exchange -> {
            final boolean isHeavy =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).contains("heavy");
            write(exchange, isHeavy ? 504 : 200, isHeavy ? "<html>" : "{\"result\":7}");
        });
        final List<RpcCall> calls = List.of(RpcCall.of("light"), RpcCall.of("heavy"), RpcCall.of("light"));
        assertThat(node().tryAll(JsonParser::getIntValue, calls, RpcCall.of("light")))
                .extracting(RpcReply::result)
                .containsExactly(7, null, 7);
        assertThatThrownBy(() -> node().tryAll(JsonParser::getIntValue, calls, RpcCall.of("heavy")))
                .hasMessageContaining("HTTP 504");
    }

    @ParameterizedTest
    @CsvSource({
        "400, 200, PERMANENT",
        "403, 200, PERMANENT",
        "451, 200, PERMANENT",
        "403, 403, TRANSIENT",
        "503, 200, TRANSIENT"
    })
    void shouldDistinguishAFilteredBroadcastFromANodeThatServesNothing(
            final int broadcastStatus, final int lookupStatus, final ReplyClass expected) {
        server.createContext("/path-key", exchange -> {
            final boolean isBroadcast =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).contains("send");
            final int status = isBroadcast ? broadcastStatus : lookupStatus;
            write(exchange, status, status == 200 ? "{\"result\":null}" : "<html>");
        });
        assertThatThrownBy(() -> node().send("eth_sendRawTransaction", "0x00", RpcCall.of("lookup")))
                .isInstanceOfSatisfying(
                        NodeException.class, ex -> assertThat(ex.replyClass()).isEqualTo(expected));
    }

    private void assertRefused(final String why) {
        assertThatThrownBy(() -> node().call("getinfo"))
                .isInstanceOf(NodeException.class)
                .hasMessageContaining(why)
                .hasMessageNotContainingAny("secret", "path-key");
        server.removeContext("/path-key");
    }

    private void answer(final int status, final String body) {
        server.createContext("/path-key", exchange -> {
            authorization = exchange.getRequestHeaders().getFirst("Authorization");
            write(exchange, status, body);
        });
    }

    private static void write(final HttpExchange exchange, final int status, final String body) throws IOException {
        exchange.getRequestBody().readAllBytes();
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private JsonRpc node() {
        final int port = server.getAddress().getPort();
        return new JsonRpc(URI.create("http://user:secret@127.0.0.1:" + port + "/path-key"), Duration.ofSeconds(10));
    }
}
