package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Logons and requests that are invalid or have been delayed. An earlier SendingTime stands for the delay. */
@Slow
class FixStaleInputTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(58);

    private static final long ACCOUNT = 58001;
    private static final String LOGON = "98=0|108=30|553=" + ACCOUNT + "|";
    private static final String CAUTIOUS = "141=Y|25101=Y|";
    private static final String BUY = "55=DEC58USD|54=1|40=2|38=1|44=20|";
    private static final String IS_BLOCKING =
            "SELECT EXISTS (SELECT FROM pg_locks WHERE relation = 'fix.session'::regclass AND NOT granted)";

    private static int here;
    private static int there;
    private static int sessions;

    private final String name = "STALE" + sessions++;

    @BeforeAll
    static void start() {
        here = FixGateways.start(SANDBOX).fixPort(FixPurpose.ORDERS);
        there = FixGateways.start(SANDBOX).fixPort(FixPurpose.ORDERS);
    }

    @BeforeEach
    void cancelOrders() {
        SANDBOX.rest().as(ACCOUNT).delete("/api/v1/orders?all=true");
        SANDBOX.awaitSeen();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "1; 0; 25101=Y|; MsgSeqNum too low",
                "1; -30; 141=Y|25101=Y|; a later Logon",
                "9; -30; 25101=Y|; a later Logon",
                "1; 200; 141=Y|; SendingTime (52)",
                "1; 0; 141=Y|99999=x|; 99999",
                "1; 0; 141=Y|25101=Y|25102=999999|; GracePeriod (25102)",
                "9; 0; 789=900|; NextExpectedMsgSeqNum (789) too high",
                "1; 0; 141=Y|789=2|; NextExpectedMsgSeqNum (789) must be 1",
                "1; 0; 141=Y|464=Y|; TestMessageIndicator (464)",
                "1; 0; 141=Y|25210=Y|; SubAccounts (25210)",
                "9; 0; 43=Y|; PossDupFlag (43)"
            })
    void shouldLeaveTheLiveSessionAloneWhenALogonIsRefused(
            final int number, final int seconds, final String fields, final String reason) {
        try (RawFixClient live = logOn(here, CAUTIOUS)) {
            place(live, name);

            for (final int port : List.of(here, there)) {
                try (RawFixClient refused = new RawFixClient(port, name)) {
                    refused.next(number);
                    sendAt(refused, seconds, "35=A|", fields.startsWith("43") ? fields + LOGON : LOGON + fields);
                    assertThat(refused.read()).contains("|35=5|", reason);
                }
                assertThat(live.echo()).isEmpty();
            }

            assertThat(openOrders()).containsExactly(name);
        }
    }

    @Test
    void shouldIgnoreALogonWhoseSocketWasClosedWhileItWaited() throws SQLException {
        try (RawFixClient live = logOn(here, CAUTIOUS);
                Connection blocker = DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            blocker.setAutoCommit(false);
            Sql.execute(blocker, "LOCK fix.session");
            try (RawFixClient abandoned = new RawFixClient(there, name)) {
                abandoned.send("35=A|", LOGON + CAUTIOUS);
                await().until(() -> Sql.is(blocker, IS_BLOCKING));
            }
            // The same event loop has noticed the close by the time that it has refused a later connection's logon.
            try (RawFixClient later = new RawFixClient(there, "LATER")) {
                assertThat(later.logOn(0)).contains("|35=5|");
            }
            blocker.rollback();
            FixGateways.awaitLogons(there, ACCOUNT);

            assertThat(live.echo()).isEmpty();
        }
    }

    @Test
    void shouldAnnounceTheReportsThatAResetDiscards() {
        try (RawFixClient abandoned = logOn(here, "141=Y|")) {
            place(abandoned, name);
            SANDBOX.rest().as(58002).order("sell", "1", "20");
            final String fill = RawFixClient.field(abandoned.read("8"), 17);

            try (RawFixClient live = logOn(there, "141=Y|")) {
                assertThat(live.echo()).contains("|148=REPORTS_MISSING", "up to ExecID " + fill + " ");
                live.send("35=5|", "");
                assertThat(live.read()).contains("|35=5|");
            }
        }
        try (RawFixClient afterLogout = logOn(here, "141=Y|")) {
            assertThat(afterLogout.echo()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"0", "-90", "90"})
    void shouldStartAnOrdersDeadlineAtItsSendingTimeHoweverWrongTheClientsClock(final int clockError) {
        try (RawFixClient client = new RawFixClient(here, name)) {
            sendAt(client, clockError, "35=A|", LOGON + "141=Y|");
            assertThat(client.read()).contains("|35=A|");

            sendAt(client, clockError, "35=D|", "11=" + name + "|" + BUY);
            assertThat(client.read("8")).contains("|150=0|");
            sendAt(client, clockError - 25, "35=G|", "11=r" + name + "|41=" + name + "|" + BUY.replace("20", "21"));
            assertThat(client.read()).contains("|35=9|");
            sendAt(client, clockError - 25, "35=D|", "11=late" + name + "|" + BUY);
            assertThat(client.read("8")).contains("|150=8|", "arrived too late");
            sendAt(client, clockError, "35=D|", "97=Y|11=late" + name + "|" + BUY);
            assertThat(client.read("8")).contains("|150=0|");
        }
    }

    @Test
    void shouldLetLateCancelsSpareNewerOrders() {
        try (RawFixClient client = logOn(here, "141=Y|")) {
            SANDBOX.rest().as(ACCOUNT).order("buy", "1", "20");
            final String orderId = RawFixClient.field(client.read("8"), 37);

            sendAt(client, -60, "35=q|", "11=all" + name + "|530=7|");
            assertThat(client.read("r")).contains("|531=0|", "|533=0|", "newer orders were left open");
            sendAt(client, -60, "35=F|", "11=one" + name + "|37=" + orderId + "|");
            assertThat(client.read("8")).contains("|150=4|");
        }
    }

    @Test
    void shouldCancelAResentOrderWithTheLateCancelBehindIt() {
        try (RawFixClient client = logOn(here, "141=Y|")) {
            final String resent = "43=Y|122=" + RawFixClient.time(-16) + "|";
            client.sendText(client.frame("35=D|", resent + "11=" + name + "|" + BUY)
                    + client.frame("35=q|", resent + "11=all" + name + "|530=7|"));

            assertThat(client.read("r")).contains("|533=1|");
        }
    }

    @Test
    void shouldExecuteACancelThatIsSoLateThatItEndsTheSession() {
        try (RawFixClient client = logOn(here, "141=Y|")) {
            final String orderId = place(client, name);

            sendAt(client, -200, "35=F|", "11=c" + name + "|37=" + orderId + "|55=DEC58USD|");

            assertThat(client.read("5")).contains("SendingTime");
            await().untilAsserted(() -> assertThat(openOrders()).isEmpty());
        }
    }

    @Test
    void shouldExecuteOnlyTheCancelsBehindAMessageThatEndsTheSession() {
        try (RawFixClient client = logOn(here, "141=Y|")) {
            place(client, name);

            client.sendText(RawFixClient.framed("FIX.4.4", "35=0|" + client.header(1))
                    + client.frame("35=D|", "11=next" + name + "|" + BUY)
                    + client.frame("35=F|", "11=c" + name + "|41=" + name + "|"));

            assertThat(client.read("5")).contains("MsgSeqNum too low");
            await().untilAsserted(() -> assertThat(openOrders()).isEmpty());
        }
    }

    private RawFixClient logOn(final int port, final String fields) {
        final RawFixClient client = new RawFixClient(port, name);
        assertThat(client.logOn(ACCOUNT, fields)).contains("|35=A|");
        return client;
    }

    /** Places an order and returns its id. */
    private static String place(final RawFixClient client, final String id) {
        client.send("35=D|", "11=" + id + "|" + BUY);
        final String report = client.read("8");
        assertThat(report).contains("|11=" + id + "|", "|150=0|");
        await().until(() -> openOrders().contains(id));
        return RawFixClient.field(report, 37);
    }

    private void sendAt(final RawFixClient client, final int seconds, final String type, final String body) {
        client.send(type + "34=" + client.next() + "|49=" + name + "|52=" + RawFixClient.time(seconds) + "|56=SPOT|"
                + body);
        client.next(client.next() + 1);
    }

    private static List<String> openOrders() {
        return SANDBOX.rest()
                .as(ACCOUNT)
                .get("/api/v1/orders?status=open")
                .json()
                .findValuesAsText("client_order_id");
    }
}
