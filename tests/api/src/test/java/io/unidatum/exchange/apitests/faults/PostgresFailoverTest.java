package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Loses PostgreSQL's standby and then the primary's host, under a ledger and a gateway with their real timeouts. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class PostgresFailoverTest {
    private static final String ORDER = "|55=DECUSD|54=1|40=2|38=1|44=30";
    private static final String WEBHOOKS = "/api/v1/account/webhooks";

    @Test
    void shouldRefuseFixOrdersMeanwhileAndResumeAtTheNewPrimary() throws Exception {
        try (Exchange exchange = Exchange.launch(1);
                TestPostgres primary = TestPostgres.own();
                TestPostgres standby = primary.synchronousReplica();
                CutLine host = new CutLine(primary.port());
                Books books = new Books(exchange, primary, servers(host, standby));
                EdgeGateway gateway = exchange.gateway(ctx -> {
                    books.configure(ctx);
                    ctx.neighbours.postgresUrl = books.postgresUrl()
                                    .replace("127.0.0.1:" + primary.port(), servers(host, standby))
                            + "&targetServerType=preferPrimary";
                    ctx.fix.port = 0;
                    ctx.webhookSecret = "0123456789abcdef".repeat(2);
                });
                FixTrader trader = trader(gateway)) {
            final RestClient rest = new RestClient(gateway.restPort()).as(1001);
            trader.awaitLogon();
            trader.send("D", "11=first" + ORDER);
            trader.report("first", '0');
            assertThat(rest.get(WEBHOOKS).status()).isEqualTo(200);

            standby.kill();
            await().until(() -> isFixWaitingForStandby(primary));
            trader.send("D", "11=refused" + ORDER);
            trader.send("F", "11=cancel|41=first|55=DECUSD");
            await().until(() -> !openOrders(rest).contains("first"));
            assertThat(openOrders(rest)).isEmpty();
            standby.restart();
            trader.await(report -> FixTrader.text(report, 150).equals("4"));
            trader.await(report -> FixTrader.text(report, 11).equals("refused"));

            host.silence();
            primary.kill();
            final long sequence =
                    rest.order("buy", "1", "29").json().path("sequence").asLong();
            // Let the pools try the standby while it is still read-only.
            await().until(() -> rest.get(WEBHOOKS).status() == 503 && !trader.isLoggedOn());
            standby.promote();

            books.awaitWritten(sequence);
            trader.await(report -> FixTrader.text(report, 44).equals("29"));
            trader.send("D", "11=last" + ORDER);
            trader.report("last", '0');
            await().until(() -> rest.delete(WEBHOOKS + "/1").code(), "UNKNOWN_WEBHOOK"::equals);
            assertThat(trader.received)
                    .filteredOn(report -> report.isSetField(17))
                    .extracting(report -> FixTrader.text(report, 17))
                    .doesNotHaveDuplicates();
        }
    }

    private static FixTrader trader(final EdgeGateway gateway) {
        final int port = gateway.fixPort(FixPurpose.ORDERS);
        FixGateways.awaitLogons(port, 1002);
        return new FixTrader("FAILOVER", 1001, null, port);
    }

    private static boolean isFixWaitingForStandby(final TestPostgres primary) throws SQLException {
        return !primary.query("postgres", """
                SELECT FROM pg_stat_activity WHERE application_name = 'edge-gateway-fix' AND wait_event = 'SyncRep'
                    AND query_start < now() - interval '0.1 s'""").isEmpty();
    }

    private static List<String> openOrders(final RestClient rest) {
        return rest.get("/api/v1/orders?status=open").json().findValuesAsText("client_order_id");
    }

    private static String servers(final CutLine primary, final TestPostgres standby) {
        return "127.0.0.1:" + primary.port() + ",127.0.0.1:" + standby.port();
    }
}
