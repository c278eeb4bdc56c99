package io.unidatum.exchange.apitests.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Trader;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.sbe.common.BooleanType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** An exchange whose clock can be advanced past the retry window, with gateways that serve every protocol. */
final class RetryExchange implements AutoCloseable {
    private static final long API_KEY_OFFSET = 7_000_000;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** The clock advances in steps of this size, which is well below the cluster's session timeout. */
    private static final Duration CLOCK_STEP = Duration.ofSeconds(2);

    /** The fields that writes change, without ids and times, so that two accounts can be compared. */
    private static final List<String> STATE =
            List.of("status", "quantity", "available", "name", "max_position", "timeout_ms");

    enum Protocol {
        REST,
        WS,
        BINARY,
        FIX,
        SPOT,
        SPOT_WS
    }

    private final Exchange exchange = Exchange.launch(1);
    private final Books books = exchange.parts().add(() -> new Books(exchange));
    private final List<EdgeGateway> gateways = new ArrayList<>();
    private final Map<Protocol, Deque<Long>> unusedAccounts = new EnumMap<>(Protocol.class);
    private long nextAccount = 2_000;

    EdgeGateway first;
    EdgeGateway second;

    RetryExchange() {
        exchange.parts().setUp(parts -> openMarket());
    }

    private void openMarket() {
        first = gateway(PATIENCE);
        second = gateway(PATIENCE);
        exchange.operate(TestCommands.withdrawalRules(ExchangeTestCluster.USD, 0, 1));
        assertThat(rest(1001).order("sell", "5000", "100").status()).isEqualTo(201);
        assertThat(rest(1002).order("buy", "1", "100").text("status")).isEqualTo("filled");
    }

    EdgeGateway gateway(final Duration orderTimeout) {
        final EdgeGateway gateway = exchange.gateway(ctx -> {
            books.configure(ctx);
            StandInAdapter.configure(ctx);
            ctx.fix.port = 0;
            ctx.binary.port = 0;
            // Tests can then pause the whole REST port by blocking one loop.
            ctx.restEventLoops = 1;
            ctx.testAccountCount = 10_000;
            ctx.limits.orderTimeout = orderTimeout;
            ctx.limits.leaderTimeout = PATIENCE;
        });
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), 1003);
        gateways.add(gateway);
        return gateway;
    }

    /** Creates a funded account with the prerequisites of a write. */
    Trader trader(final Protocol protocol, final Write write) {
        final Deque<Long> unused = unusedAccounts.computeIfAbsent(protocol, key -> new ArrayDeque<>());
        if (unused.isEmpty()) {
            createAccounts(unused, protocol == Protocol.SPOT || protocol == Protocol.SPOT_WS);
        }
        final long account = unused.remove();
        final String target = "'symbol':'DEC/USD','side':'buy','quantity':2,'price':50,'client_order_id':'"
                + RetryClient.TARGET + "'";
        String subAccount = null;
        switch (write) {
            case AMEND, REPLACE, CANCEL, MASS_CANCEL, KILL_SWITCH ->
                create(account, write.path, target + ",'type':'limit'");
            case CANCEL_LIST -> create(account, write.path + "/oco", target + ",'stop_price':150");
            case RENAME, LIMITS, TRANSFER ->
                subAccount =
                        create(account, Write.SUB_ACCOUNT.path, "'name':'desk'").text("account");
            default -> {}
        }
        return new Trader(account, subAccount, System.currentTimeMillis());
    }

    /** Creates many accounts in one operator session, because opening a session takes longer than a test case. */
    private void createAccounts(final Deque<Long> accounts, final boolean needsApiKeys) {
        final List<TestCommands.Command> commands = new ArrayList<>();
        while (accounts.size() < 25) {
            final long account = nextAccount++;
            accounts.add(account);
            commands.add(TestCommands.createAccount(account));
            commands.add(TestCommands.deposit(account, ExchangeTestCluster.USD, 10_000 * BinaryTrader.ONE));
            if (needsApiKeys) {
                commands.add(Exchange.command(account, command -> command.setApiKey()
                        .apiKeyId(account + API_KEY_OFFSET)
                        .generation(1)
                        .enabled(BooleanType.TRUE)
                        .permissions()
                        .read(true)
                        .trade(true)));
            }
        }
        exchange.operate(commands.toArray(TestCommands.Command[]::new));
    }

    private RestClient.Response create(final long account, final String path, final String fields) {
        final RestClient.Response response = rest(account).post(path, RestClient.object(fields));
        assertThat(response.status()).as("%s", response.json()).isEqualTo(201);
        return response;
    }

    RetryClient connect(final Protocol protocol, final EdgeGateway gateway, final Trader trader) throws IOException {
        catchUp(gateway);
        final long apiKey = apiKeyOf(trader.account());
        final SpotApiClient spot = new SpotApiClient(gateway.restPort(), apiKey);
        return switch (protocol) {
            case REST -> new JsonRetryClient(new RestClient(gateway.restPort()).as(trader.account()), null, trader);
            case WS -> new JsonRetryClient(null, WsClient.connect(gateway.webSocketPort()), trader);
            case BINARY -> new BinaryRetryClient(gateway.binaryPort(), trader);
            case FIX -> new FixRetryClient(gateway.fixPort(FixPurpose.ORDERS), trader.account());
            case SPOT -> new SpotRetryClient(spot, null, apiKey);
            case SPOT_WS -> new SpotRetryClient(spot, WsClient.connect(gateway.webSocketPort(), "/ws-api/v3"), apiKey);
        };
    }

    /** Only the traders of the Binance-compatible API have a key. */
    static long apiKeyOf(final long account) {
        return account + API_KEY_OFFSET;
    }

    /** Returns an account's orders, after the gateway has caught up with the cluster. */
    JsonNode orders(final Trader trader, final String status) {
        catchUp(first);
        return rest(trader.account())
                .get("/api/v1/orders?status=" + status)
                .json()
                .get("orders");
    }

    RestClient rest(final long account) {
        return new RestClient(first.restPort()).as(account);
    }

    /** Returns the account state that a write affects, after the gateway has caught up with the cluster. */
    String state(final Trader trader, final Write write) {
        catchUp(first);
        final RestClient.Response response = rest(trader.account()).get(write.path);
        assertThat(response.status()).as("%s", response.json()).isEqualTo(200);
        return STATE.stream().map(response.json()::findValuesAsText).toList().toString();
    }

    void holdDisk(final boolean isHeld) {
        exchange.cluster().holdDisk(0, isHeld);
        if (!isHeld) {
            // After a long stall, gateways have to open new sessions.
            await().ignoreExceptions().untilAsserted(() -> gateways.forEach(RetryExchange::catchUp));
        }
    }

    /** Advances the cluster's clock by 56 s, after which it has forgotten every request of these tests. */
    void passRetryWindow() {
        for (int step = 0; step < Duration.ofSeconds(56).dividedBy(CLOCK_STEP); step++) {
            exchange.cluster().advanceTime(CLOCK_STEP);
            gateways.forEach(RetryExchange::catchUp);
        }
    }

    private static void catchUp(final EdgeGateway gateway) {
        final ReadModel model = gateway.readModel();
        model.journalEnd()
                .thenCompose(end -> model.query(0, end, PATIENCE, view -> end))
                .join();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(exchange);
    }
}
