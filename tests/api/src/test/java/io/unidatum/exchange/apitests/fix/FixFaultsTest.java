package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SteppingClock;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import quickfix.Message;

/** Tests FIX sessions when a component that they depend on fails. */
@Slow
class FixFaultsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(52);

    private static final int MAX_STEPS = 45;
    private static final SteppingClock CLOCK = new SteppingClock();
    private static final String IS_BLOCKING =
            "SELECT EXISTS (SELECT FROM pg_locks WHERE relation = 'fix.session'::regclass AND NOT granted)";

    private static CutLine line;
    private static EdgeGateway gateway;
    private static RestClient rest;

    @BeforeAll
    static void start() throws Exception {
        line = CutLine.toDatabase(SANDBOX.books().postgresUrl());
        gateway = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.neighbours.postgresUrl = line.reroute(ctx.neighbours.postgresUrl);
            ctx.nanoClock = CLOCK;
            ctx.fix.port = 0;
        });
        rest = SANDBOX.rest(gateway);
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), SANDBOX.firstAccount());
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(gateway, line);
    }

    @AfterEach
    void recover() {
        CLOCK.stop();
        line.mend();
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), SANDBOX.firstAccount());
    }

    @Test
    void shouldCancelAnOrderThatWasPlacedJustAsPostgresFailed() {
        try (FixTrader trader = new FixTrader("WINDOW", 52005, null, gateway.fixPort(FixPurpose.ORDERS))) {
            trader.awaitLogon();
            trader.send("D", "11=known|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("known", '0');

            // The clock is frozen, so the gateway treats the last commit as evidence that PostgreSQL is available.
            line.cut();
            trader.send("D", "11=unknown|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.send("D", "11=stop|55=DEC52USD|54=2|40=3|38=1|1102=10");
            await().until(() -> openOrders(52005).size() == 3);
            CLOCK.race();

            assertThat(awaitStoreLost(trader))
                    .endsWith("unreported orders being cancelled: unknown; unreported orders kept: stop");
            await().untilAsserted(() -> assertThat(openOrders(52005)).containsExactlyInAnyOrder("known", "stop"));
            recover();
            trader.report("unknown", '4');
            assertThat(trader.received)
                    .extracting(report -> FixTrader.text(report, 11) + " " + FixTrader.text(report, 150))
                    .containsExactly("known 0", "unknown 0", "stop 0", "unknown 4");
        }
    }

    @Test
    void shouldRefuseOrdersButExecuteCancelsWhileCommitsHang() throws SQLException {
        try (FixTrader trader = new FixTrader("HANGING", 52006, null, gateway.fixPort(FixPurpose.ORDERS));
                Connection blocker = DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            trader.awaitLogon();
            trader.send("D", "11=h1|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("h1", '0');
            await().until(() -> openOrders(52006).contains("h1"));

            blocker.setAutoCommit(false);
            Sql.execute(blocker, "LOCK fix.session");
            CLOCK.race();
            trader.send("D", "11=h2|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.send("G", "11=h3|41=h1|55=DEC52USD|54=1|40=2|38=2|44=31");
            trader.send("F", "11=h4|41=h1|55=DEC52USD");
            await().until(() -> openOrders(52006).isEmpty());
            CLOCK.stop();
            blocker.rollback();

            assertThat(FixTrader.text(trader.report("h2", '8'), 25016)).isEqualTo("-1008");
            assertThat(FixTrader.text(trader.report("h4", '4'), 44)).isEqualTo("30");
            trader.send("D", "11=h5|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("h5", '0');
        }
    }

    @Test
    void shouldExecuteTheCancelsOfAClientThatDisconnectsWhileCommitsHang() throws SQLException {
        try (Connection blocker = DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            try (RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "LEAVING")) {
                assertThat(client.logOn(52004)).contains("|35=A|");
                client.send("35=D|", "11=l1|55=DEC52USD|54=1|40=2|38=1|44=20|");
                assertThat(client.read("8")).contains("|11=l1|", "|150=0|");
                await().until(() -> openOrders(52004).contains("l1"));

                blocker.setAutoCommit(false);
                Sql.execute(blocker, "LOCK fix.session");
                CLOCK.race();
                client.send("35=D|", "11=l2|55=DEC52USD|54=1|40=2|38=1|44=20|");
                await().until(() -> Sql.is(blocker, IS_BLOCKING));
                client.send("35=G|", "11=l3|41=l1|55=DEC52USD|54=1|40=2|38=2|44=21|");
                client.send("35=F|", "11=l4|41=l1|55=DEC52USD|");
            }

            await().untilAsserted(() -> assertThat(openOrders(52004)).isEmpty());
        }
    }

    @Test
    void shouldNotHoldACancelForAsLongAsTheOrderBeforeItMayWait() throws SQLException {
        try (Connection blocker = DriverManager.getConnection(SANDBOX.books().postgresUrl());
                RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "URGENT")) {
            assertThat(client.logOn(52001)).contains("|35=A|");
            client.send("35=D|", "11=u1|55=DEC52USD|54=1|40=2|38=1|44=20|");
            assertThat(client.read("8")).contains("|11=u1|", "|150=0|");
            await().until(() -> openOrders(52001).contains("u1"));
            blocker.setAutoCommit(false);
            Sql.execute(blocker, "LOCK fix.session");
            CLOCK.advance(Duration.ofSeconds(1));
            client.send("35=G|", "11=u2|41=u1|55=DEC52USD|54=1|40=2|38=2|44=21|");
            client.send("35=F|", "11=u3|41=u2|");

            // The clock stays short of the time after which a replace without a cancel behind it is refused.
            final AtomicInteger steps = new AtomicInteger();
            await().until(() -> {
                if (Sql.is(blocker, IS_BLOCKING) && steps.incrementAndGet() <= MAX_STEPS) {
                    CLOCK.advance(Duration.ofMillis(100));
                }
                return openOrders(52001).isEmpty();
            });
            blocker.rollback();
            assertThat(client.read("8")).contains("|11=u3|", "|150=4|", "|44=20|");
        }
    }

    @Test
    void shouldExecuteAMassCancelBehindMessagesThatExceedTheRateLimit() {
        try (RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "FLOOD")) {
            assertThat(client.logOn(52001)).contains("|35=A|");
            client.send("35=D|", "11=f1|55=DEC52USD|54=1|40=2|38=1|44=20|");
            assertThat(client.read("8")).contains("|11=f1|", "|150=0|");
            // The clock is frozen, so these use up the limit however long they take.
            for (int i = 1; i < 10_000; i++) {
                client.send("35=0|", "");
            }
            client.send("35=F|", "11=f2|41=none|");
            assertThat(client.read()).contains("|35=9|");

            client.sendText(client.frame("35=D|", "11=f3|55=DEC52USD|54=1|40=2|38=1|44=20|")
                    + client.frame("35=q|", "11=f4|530=7|"));

            assertThat(client.read()).contains("|35=5|", "messages a second");
            assertThat(client.read()).contains("|35=j|", "|379=f3|");
            await().untilAsserted(() -> assertThat(openOrders(52001)).isEmpty());
        }
    }

    @Test
    void shouldExecuteRequestsThatWaitForALookupWhenTheClientLogsOut() {
        try (RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "HASTY")) {
            assertThat(client.logOn(52002)).contains("|35=A|");
            client.send("35=D|", "11=q1|55=DEC52USD|54=1|40=2|38=1|44=20|");
            client.send("35=D|", "11=q2|55=DEC52USD|54=1|40=2|38=1|44=20|");
            await().until(() -> openOrders(52002).size() == 2);

            // With one write, the Logout is processed before the first lookup returns.
            client.sendText(client.frame("35=G|", "11=q3|41=q1|55=DEC52USD|54=1|40=2|38=2|44=21|")
                    + client.frame("35=F|", "11=q4|41=q2|55=DEC52USD|25002=1|")
                    + client.frame("35=q|", "11=q5|530=7|")
                    + client.frame("35=D|", "11=q6|55=DEC52USD|54=1|40=2|38=1|44=20|")
                    + client.frame("35=5|", ""));

            await().untilAsserted(() -> assertThat(openOrders(52002)).containsExactly("q6"));
        }
    }

    @Test
    void shouldCancelOnDisconnectWhileAnOrderWaitsForACommit() throws SQLException {
        try (Connection blocker = DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            try (RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "VANISHING")) {
                assertThat(client.logOn(52003, "141=Y|25101=Y|")).contains("|35=A|");
                client.send("35=D|", "11=v1|55=DEC52USD|54=1|40=2|38=1|44=20|");
                assertThat(client.read("8")).contains("|11=v1|", "|150=0|");
                await().until(() -> openOrders(52003).contains("v1"));

                blocker.setAutoCommit(false);
                Sql.execute(blocker, "LOCK fix.session");
                // The last commit is no longer recent, and the order's wait never times out.
                CLOCK.advance(Duration.ofSeconds(1));
                client.send("35=D|", "11=v2|55=DEC52USD|54=1|40=2|38=1|44=20|");
            }

            await().untilAsserted(() -> assertThat(openOrders(52003)).isEmpty());
        }
    }

    @Test
    void shouldCancelARefusedOrderThatIsResentWithItsCancel() {
        try (FixTrader trader = new FixTrader("REGRET", 52012, null, gateway.fixPort(FixPurpose.ORDERS))) {
            trader.awaitLogon();
            CLOCK.race();
            line.cut();
            trader.send("D", "11=g1|55=DEC52USD|54=1|40=2|38=1|44=20");
            trader.send("F", "11=g2|41=g1|55=DEC52USD");
            awaitStoreLost(trader);

            recover();

            trader.report("g1", '0');
            trader.report("g2", '4');
        }
    }

    @Test
    void shouldReportTheCancelOfAnUnreportedOrderAtTheClientsNextGateway() {
        try (EdgeGateway healthy = FixGateways.start(SANDBOX);
                RawFixClient before = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "MOVING")) {
            assertThat(before.logOn(52013)).contains("|35=A|");
            before.echo();
            line.cut();
            before.send("35=D|", "11=m1|55=DEC52USD|54=1|40=2|38=1|44=20|");
            await().until(() -> openOrders(52013).contains("m1"));
            try (RawFixClient after = new RawFixClient(healthy.fixPort(FixPurpose.ORDERS), "MOVING")) {
                assertThat(after.logOn(52013)).contains("|35=A|");
                assertThat(after.read("8")).contains("|11=m1|", "|150=0|");

                CLOCK.race();

                assertThat(after.read("8")).contains("|11=m1|", "|150=4|");
            }
        }
    }

    @Test
    void shouldReportTheStatusOfNewOrdersWhileTheReplayWaitsForTheLedger() {
        final int port = gateway.fixPort(FixPurpose.ORDERS);
        try (RawFixClient earlier = new RawFixClient(port, "REPLAY")) {
            assertThat(earlier.logOn(52007)).contains("|35=A|");
            earlier.send("35=5|", "");
            earlier.read("5");
        }
        SANDBOX.books().stopLedger();
        try (RawFixClient client = new RawFixClient(port, "REPLAY")) {
            rest.as(52009).order("buy", "1", "30");
            SANDBOX.awaitSeen();
            client.logOn(52007);
            client.send("35=D|", "11=r1|55=DEC52USD|54=1|40=2|38=1|44=30|");
            await().until(() -> openOrders(52007).contains("r1"));
            CLOCK.race();

            assertThat(client.read("8")).contains("|11=r1|", "|150=I|", "|39=0|");
        } finally {
            SANDBOX.books().startLedger();
        }
    }

    @Test
    void shouldAnnounceAPostgresOutageAndResumeAfterIt() {
        try (FixTrader trader = new FixTrader("STORE", 52008, null, gateway.fixPort(FixPurpose.ORDERS))) {
            trader.awaitLogon();
            trader.send("D", "11=s1|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("s1", '0');

            line.cut();
            CLOCK.race();
            trader.send("D", "11=s2|55=DEC52USD|54=1|40=2|38=1|44=30");
            assertThat(rest.as(52009).order("buy", "1", "30").status()).isEqualTo(201);
            awaitStoreLost(trader);
            assertThat(openOrders(52008)).containsExactly("s1");

            recover();
            trader.awaitLogon();
            // The refusal was never stored, so the gateway asks for the order again.
            trader.report("s2", '0');
            trader.send("D", "11=s3|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("s3", '0');
            final List<String> ids = trader.received.stream()
                    .map(message -> FixTrader.text(message, 17))
                    .toList();
            assertThat(ids).doesNotHaveDuplicates().hasSize(3);
        }
    }

    @Test
    void shouldCancelOrdersOfALostConnectionIfAsked() {
        final List<String> choices = List.of("25101=Y", "25102=500");
        final FixTrader trader = new FixTrader("CAUTIOUS", 52010, null, choices, gateway.fixPort(FixPurpose.ORDERS));
        trader.awaitLogon();
        trader.send("D", "11=w1|55=DEC52USD|54=1|40=2|38=1|44=30");
        final Message placed = trader.report("w1", '0');
        assertThat(status(placed)).isEqualTo("new");
        trader.close();
        await().until(() -> status(placed).equals("cancelled"));

        final FixTrader other = new FixTrader("CAREFREE", 52010, null, gateway.fixPort(FixPurpose.ORDERS));
        other.awaitLogon();
        other.send("D", "11=w2|55=DEC52USD|54=1|40=2|38=1|44=30");
        final Message kept = other.report("w2", '0');
        other.close();
        assertThat(status(kept)).isEqualTo("new");
    }

    @Test
    void shouldServeEverythingElseWhereOlderSettingsGiveTwoGatewaysTheSamePorts() {
        final int taken = gateway.fixPort(FixPurpose.ORDERS);
        try (EdgeGateway second = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.fix.port = taken;
        })) {
            assertThat(second.fixPort(FixPurpose.ORDERS)).isEqualTo(-1);
            final RestClient client = SANDBOX.rest(second);
            assertThat(client.as(52011).order("buy", "1", "30").status()).isEqualTo(201);
        }
    }

    private static String awaitStoreLost(final FixTrader trader) {
        return await().until(
                        () -> trader.farewells.stream()
                                .map(farewell -> FixTrader.text(farewell, 58))
                                .filter(text -> text.contains("cannot store"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static List<String> openOrders(final long account) {
        return SANDBOX.rest()
                .as(account)
                .get("/api/v1/orders?status=open")
                .json()
                .findValuesAsText("client_order_id");
    }

    private static String status(final Message report) {
        return rest.as(52010)
                .get("/api/v1/orders/" + FixTrader.text(report, 37))
                .text("status");
    }
}
