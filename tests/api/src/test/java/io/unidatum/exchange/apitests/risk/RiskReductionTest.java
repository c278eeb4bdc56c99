package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.SteppingClock;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.risk.RiskClient.Command;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Every command that reduces risk, over every protocol and SDK that has it, is accepted and leaves none of the orders
 * that preceded it. Each case has an account of its own, and all cases go through a condition together.
 */
@Needs({Tool.NODE, Tool.PYTHON})
@Slow
class RiskReductionTest {
    private static final long STRANGER = 1_001;
    private static final long API_KEY_OFFSET = 7_000_000;
    private static final int WINDOW = 1_024;

    /** The part of the cluster client's window that is open to all, and one firm's half of the cancels' reserve. */
    private static final int FLOODED_WINDOW = WINDOW * 5 / 4 + WINDOW / 4;

    private static final Pattern PENDING = Pattern.compile("(?m)^exchange_gateway_pending_commands\\S* (\\S+)");
    private static final int MAX_REQUESTS = 16;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** The gateway's own queries also come and go in its window. */
    private static final int QUERIES = 2;

    private static final Set<Command> ALL = EnumSet.allOf(Command.class);
    private static final Set<Command> CANCELS = EnumSet.of(Command.CANCEL, Command.MASS_CANCEL);

    /** The rate limit refills only when a test advances this clock. */
    private static final SteppingClock CLOCK = new SteppingClock();

    private static Exchange exchange;
    private static Books books;
    private static EdgeGateway gateway;
    private static SdkProcess python;
    private static SdkProcess node;
    private static long nextAccount = 2_000;

    private final List<Case> cases = new ArrayList<>();
    private final Map<Integer, CutLine> lines = new HashMap<>();

    private enum Way {
        REST(ALL, false),
        WEBSOCKET(EnumSet.range(Command.CANCEL, Command.EMPTY_QUOTE), false),
        SPOT_REST(CANCELS, false),
        SPOT_WEBSOCKET(CANCELS, false),
        FIX(CANCELS, false),
        BINARY(ALL, false),
        JAVA_CLIENT(ALL, true),
        PYTHON_SDK(ALL, true),
        JAVASCRIPT_SDK(ALL, true);

        private final Set<Command> commands;
        private final boolean reconnectsItself;

        Way(final Set<Command> commands, final boolean reconnectsItself) {
            this.commands = commands;
            this.reconnectsItself = reconnectsItself;
        }
    }

    private static final class Case {
        private final long account = nextAccount++;
        private final Way way;
        private final Command command;
        private RiskClient client;
        private CompletableFuture<String> result;

        private Case(final Way way, final Command command) {
            this.way = way;
            this.command = command;
        }

        private void sendOrders() {
            client.sendOrders(command == Command.EMPTY_QUOTE);
        }

        private void sendCommand() {
            result = client.send(command).exceptionally(Throwable::toString);
        }
    }

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        SdkProcess.build();
        python = SdkProcess.python();
        node = SdkProcess.node();
        exchange = Exchange.launch(1);
        books = new Books(exchange);
        gateway = exchange.gateway(ctx -> {
            books.configure(ctx);
            ctx.nanoClock = CLOCK;
            ctx.testAccountCount = 10_000;
            ctx.maxOrdersPerSecond = 2 * WINDOW;
            ctx.limits.windowSize = WINDOW;
            ctx.limits.maxRequestsInFlight = MAX_REQUESTS;
            ctx.limits.readWait = Duration.ofSeconds(6);
            ctx.limits.orderTimeout = PATIENCE;
            ctx.limits.leaderTimeout = PATIENCE;
            ctx.fix.port = 0;
            ctx.binary.port = 0;
            ctx.binary.maxInFlight = 8;
            ctx.binary.maxCommandsPerSecond = 64;
        });
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), STRANGER);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(python, node, gateway, books, exchange);
    }

    @BeforeEach
    void connectTraders() throws IOException, InterruptedException {
        for (final Way way : Way.values()) {
            way.commands.forEach(command -> cases.add(new Case(way, command)));
        }
        exchange.operate(cases.stream().flatMap(RiskReductionTest::accountOf).toArray(TestCommands.Command[]::new));
        for (final Case each : cases) {
            placeTarget(each);
            each.client = connect(each);
        }
    }

    @AfterEach
    void disconnectTraders() {
        cases.forEach(each -> CloseHelper.close(each.client));
        CloseHelper.closeAll(lines.values());
        refillRateLimit();
    }

    @TestFactory
    Stream<DynamicTest> shouldReduceRiskAtTheRateLimit() {
        useUpRateLimit();
        cases.forEach(each -> each.client.approachOwnLimit());
        cases.forEach(Case::sendOrders);
        cases.forEach(Case::sendCommand);

        return verdicts();
    }

    @TestFactory
    Stream<DynamicTest> shouldReduceRiskInOverload() {
        exchange.cluster().holdDisk(0, true);
        try (WsClient stranger = WsClient.connect(gateway.webSocketPort())) {
            fillRequestsInFlight();
            cases.forEach(Case::sendOrders);
            fillWindow(stranger);

            // The library may hold its commands back while its gateway has lost the cluster.
            final List<Case> direct =
                    cases.stream().filter(each -> each.way != Way.JAVA_CLIENT).toList();
            // The traders' orders may also hold a part of the orders' reserve.
            final double expected = Math.max(FLOODED_WINDOW, pendingCommands()) + direct.size() - QUERIES;
            direct.forEach(Case::sendCommand);
            await("the commands to be admitted or refused")
                    .until(() -> pendingCommands()
                                    + direct.stream()
                                            .filter(each -> each.result.isDone())
                                            .count()
                            >= expected);
            cases.stream().filter(each -> each.way == Way.JAVA_CLIENT).forEach(Case::sendCommand);
        } finally {
            exchange.cluster().holdDisk(0, false);
        }

        return verdicts();
    }

    @TestFactory
    Stream<DynamicTest> shouldReduceRiskAcrossAReconnectAtTheRateLimit() throws IOException, InterruptedException {
        useUpRateLimit();
        lines.values().forEach(CutLine::silence);

        cases.forEach(Case::sendOrders);
        cases.stream().filter(each -> each.way.reconnectsItself).forEach(Case::sendCommand);
        for (final CutLine line : lines.values()) {
            line.cut();
            line.mend();
        }
        for (final Case each : cases) {
            if (!each.way.reconnectsItself) {
                each.client.close();
                each.client = connect(each);
                each.client.approachOwnLimit();
                each.sendOrders();
                each.sendCommand();
            }
        }

        return verdicts();
    }

    /** Once all commands are answered, gives retries of the earlier orders their chance, and checks each account. */
    private Stream<DynamicTest> verdicts() {
        cases.forEach(each -> each.result.join());
        refillRateLimit();
        cases.forEach(each -> each.client.awaitOrders());
        exchange.awaitSeen(gateway.readModel().journalEnd().join());
        return cases.stream()
                .map(each -> DynamicTest.dynamicTest(each.command + " over " + each.way, () -> verify(each)));
    }

    private static void verify(final Case each) {
        final RestClient trader = rest(each.account);
        final RestClient.Response open = trader.get("/api/v1/orders?status=open&limit=500");

        assertThat(each.result.join()).as("%s over %s", each.command, each.way).isEqualTo(RiskClient.ACCEPTED);
        assertThat(open.status()).as("%s", open.json()).isEqualTo(200);
        switch (each.command) {
            case CANCEL, CANCEL_BATCH ->
                assertThat(open.json().findValuesAsText("client_order_id")).doesNotContain("target");
            case TIMER ->
                assertThat(trader.get("/api/v1/account/risk").json().findValuesAsText("timeout_ms"))
                        .containsExactly("3600000");
            default ->
                assertThat(open.json().get("orders"))
                        .as("open after %s over %s", each.command, each.way)
                        .isEmpty();
        }
    }

    /** A stranger's orders use up the limit that all accounts share. The cluster rejects them for their price. */
    private static void useUpRateLimit() {
        final String order = "{'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':10.001}";
        for (final int size : List.of(64, 8, 1)) {
            final String batch =
                    RestClient.object("'orders':[" + String.join(",", Collections.nCopies(size, order)) + "]");
            RestClient.Response response;
            do {
                response = rest(STRANGER).post("/api/v1/orders/batch", batch);
            } while (response.status() == 200);
            assertThat(response.code()).isEqualTo("RATE_LIMITED");
        }
    }

    private static void refillRateLimit() {
        CLOCK.advance(Duration.ofSeconds(1));
    }

    private static void fillRequestsInFlight() {
        for (int i = 0; i < MAX_REQUESTS; i++) {
            RiskClient.inBackground(
                    () -> rest(STRANGER).delete("/api/v1/orders?all=true").code());
        }
        await().until(() -> pendingCommands() >= MAX_REQUESTS
                && rest(STRANGER).get("/api/v1/ping").code().equals("OVERLOADED"));
    }

    /** A stranger's cancels take what the orders have left of the window, and all that they can get of its reserve. */
    private static void fillWindow(final WsClient stranger) {
        await("orders to fill the window").until(() -> pendingCommands() >= WINDOW - 100);
        for (int i = 0; i < WINDOW + 100; i++) {
            stranger.send(RestClient.object("'type':'cancel_all','id':" + i + ",'account':" + STRANGER));
        }
        assertThat(stranger.next(message -> message.path("id").asInt() == WINDOW + 99)
                        .toString())
                .contains("OVERLOADED", "too many requests are in flight");
    }

    private static Stream<TestCommands.Command> accountOf(final Case each) {
        final TestCommands.Command key = Exchange.command(each.account, command -> command.setApiKey()
                .apiKeyId(each.account + API_KEY_OFFSET)
                .generation(1)
                .enabled(BooleanType.TRUE)
                .permissions()
                .read(true)
                .trade(true));
        final boolean needsKey = each.way == Way.SPOT_REST || each.way == Way.SPOT_WEBSOCKET;
        return Stream.concat(
                Stream.of(
                        TestCommands.createAccount(each.account),
                        TestCommands.deposit(each.account, ExchangeTestCluster.USD, 10_000 * BinaryTrader.ONE)),
                needsKey ? Stream.of(key) : Stream.empty());
    }

    private static void placeTarget(final Case each) {
        final String order =
                "'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':9,'client_order_id':'target'";
        final RestClient.Response response = each.command == Command.EMPTY_QUOTE
                ? rest(each.account).put("/api/v1/quotes/DEC-USD", RestClient.object("'bids':[[9,1]],'asks':[]"))
                : rest(each.account).post("/api/v1/orders", RestClient.object(order));
        assertThat(RiskClient.result(response.json())).isEqualTo(RiskClient.ACCEPTED);
    }

    private RiskClient connect(final Case each) throws IOException, InterruptedException {
        final long account = each.account;
        final long apiKey = account + API_KEY_OFFSET;
        final int http = through(gateway.restPort());
        final int webSocket = through(gateway.webSocketPort());
        return switch (each.way) {
            case REST -> new HttpRiskClient(new RestClient(http).as(account), null);
            case SPOT_REST -> new HttpRiskClient(null, new SpotApiClient(http, apiKey));
            case WEBSOCKET -> new WebSocketRiskClient(WsClient.connect(webSocket), account, 0);
            case SPOT_WEBSOCKET -> new WebSocketRiskClient(WsClient.connect(webSocket, "/ws-api/v3"), account, apiKey);
            case FIX -> new FixRiskClient(through(gateway.fixPort(FixPurpose.ORDERS)), account);
            case BINARY -> new BinaryRiskClient(through(gateway.binaryPort()), account);
            case JAVA_CLIENT -> new LibraryRiskClient(through(gateway.binaryPort()), account);
            case PYTHON_SDK -> python.client(http, account);
            case JAVASCRIPT_SDK -> node.client(http, account);
        };
    }

    /** Returns the port of a line to the gateway that the test can cut. */
    private int through(final int port) throws IOException {
        if (!lines.containsKey(port)) {
            lines.put(port, new CutLine(port));
        }
        return lines.get(port).port();
    }

    private static double pendingCommands() {
        final Matcher gauge =
                PENDING.matcher(rest(STRANGER).get("/metrics").http().body());
        assertThat(gauge.find()).isTrue();
        return Double.parseDouble(gauge.group(1));
    }

    private static RestClient rest(final long account) {
        return new RestClient(gateway.restPort()).as(account);
    }
}
