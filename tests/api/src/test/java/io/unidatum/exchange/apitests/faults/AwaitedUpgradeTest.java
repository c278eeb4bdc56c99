package io.unidatum.exchange.apitests.faults;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.runtime.health.UpgradeWindow.AWAITS_UPGRADE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsService;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parts that clients reach, while the cluster's encoding version is too low and after it has risen. */
@Slow
class AwaitedUpgradeTest {
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long ONE = 100_000_000L;
    private static final String OPEN_ORDERS = "/api/v1/orders?status=open";

    @ParameterizedTest
    @ValueSource(ints = {EncodingVersions.GROUPS - 1, EncodingVersions.MIN_SERVED - 1})
    void shouldServeNothingUntilTheVersionRises(final int version) throws IOException, SQLException {
        try (Exchange exchange = Exchange.launchOnVersion(version);
                Books books = new Books(exchange);
                AccountsService accounts = launchAccounts(exchange, books)) {
            final long apiKey = exchange.createApiKey(ACCOUNT, true, true);
            final long orderId = placeOrder(exchange.cluster());
            exchange.cluster().takeSnapshot();
            final EdgeGateway gateway = exchange.startGateway(ctx -> {
                books.configure(ctx);
                ctx.binary.port = 0;
                ctx.fix.port = 0;
            });
            final RestClient rest = new RestClient(gateway.restPort()).as(ACCOUNT);
            final RestClient people = new RestClient(accounts.port());

            await().until(() -> rest.get("/health").text("reason"), AWAITS_UPGRADE::equals);
            await().until(() -> exchange.publisher().health().problem(), AWAITS_UPGRADE::equals);
            await().until(
                            () -> people.get("/health").text("problem"),
                            problem -> problem.contains("ledger adapter") && problem.endsWith(AWAITS_UPGRADE));
            assertThat(exchange.publisher().health().state()).isEqualTo("catching_up");
            assertThat(people.get("/health").text("status")).isEqualTo("DEGRADED");
            assertRefusesRequests(rest, apiKey);
            assertRefusesSessions(gateway);
            assertThat(ownSchemas(books)).isZero();

            exchange.commit(TestCommands.setEncodingVersion(EncodingVersions.MIN_SERVED));

            rest.awaitReady();
            await().until(() -> ownSchemas(books) == 2);
            await().until(() -> exchange.publisher().health().state(), "live"::equals);
            await().until(() -> people.get("/health").text("status"), "UP"::equals);
            assertThat(rest.signed(apiKey, "GET", OPEN_ORDERS, null, null)
                            .json()
                            .findValuesAsText("order_id"))
                    .containsExactly(Long.toString(orderId));
            assertThat(rest.order("sell", "1", "1").status()).isEqualTo(201);
            assertThat(rest.delete("/api/v1/account/withdrawals/1").json().toString())
                    .contains("UNSUPPORTED", "encoding version 14");
        }
    }

    private static void assertRefusesRequests(final RestClient rest, final long apiKey) {
        assertThat(rest.get("/health").status()).isEqualTo(503);
        assertThat(List.of(
                        rest.get("/api/v1/market/symbols"),
                        rest.get("/api/v3/depth?symbol=DECUSD"),
                        rest.order("buy", "1", "1"),
                        rest.signed(apiKey, "GET", OPEN_ORDERS, null, null),
                        rest.delete("/api/v1/orders?all=true")))
                .extracting(RestClient.Response::status)
                .containsOnly(503);
    }

    private static void assertRefusesSessions(final EdgeGateway gateway) throws IOException {
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort());
                WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            assertThat(client.write(client.logon(0, null, ACCOUNT)).fatalReject())
                    .isEqualTo(RejectCode.UNAVAILABLE_YET);
            socket.next("welcome");
            socket.send(RestClient.object("'type':'cancel','order_id':1"));
            assertThat(socket.next().toString()).contains("STARTING");
        }
    }

    /** Counts the schemas that the gateway and the accounts service migrate themselves. */
    private static long ownSchemas(final Books books) throws SQLException {
        try (Connection connection = Books.dataSource(books.postgresUrl()).getConnection()) {
            return Sql.number(connection, "SELECT count(*) FROM pg_namespace WHERE nspname IN ('fix', 'people')");
        }
    }

    private static long placeOrder(final ExchangeTestCluster cluster) {
        try (TestSession session = cluster.connect(cluster.gatewayKey())) {
            return ExchangeTestCluster.accept(session, TestCommands.limitOrder(ACCOUNT, DEC_USD, Side.BUY, ONE, ONE))
                    .orderId();
        }
    }

    private static AccountsService launchAccounts(final Exchange exchange, final Books books) throws IOException {
        final Ed25519Key key = exchange.parts().register(Role.ACCOUNTS);
        return exchange.parts().launchAccounts(ctx -> {
            ctx.key = key;
            ctx.database = Books.dataSource(books.postgresUrl());
            ctx.port = 0;
            ctx.publicUrl = URI.create("http://localhost:8000");
        });
    }
}
