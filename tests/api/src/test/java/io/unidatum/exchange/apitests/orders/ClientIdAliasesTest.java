package io.unidatum.exchange.apitests.orders;

import static io.unidatum.exchange.apitests.fixtures.RawFixClient.field;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.SteppingClock;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An id that a client gives to an existing order names it from the request on, after its close, and everywhere. */
@Slow
class ClientIdAliasesTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(73);

    private static final String BUY = "55=DEC73USD|54=1|40=2|38=2|44=";
    private static final String PAIR =
            "1385=1|73=2|11=limit|55=DEC73USD|54=2|38=1|40=2|44=900|" + "11=stop|55=DEC73USD|54=2|38=1|40=3|99=1|";

    private static EdgeGateway one;
    private static EdgeGateway other;
    private static int sessions;

    @BeforeAll
    static void start() {
        one = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            // With a frozen clock, orders never wait for a commit of their session.
            ctx.nanoClock = new SteppingClock();
            ctx.fix.port = 0;
        });
        FixGateways.awaitLogons(one.fixPort(FixPurpose.ORDERS), SANDBOX.firstAccount());
        other = FixGateways.start(SANDBOX);
    }

    @Test
    void shouldReplaceAndCancelRightBehindAReplace() {
        try (RawFixClient client = logOn(one, 73001)) {
            send(
                    client,
                    "D 11=a|" + BUY + "20|",
                    "G 11=b|41=a|" + BUY + "21|",
                    "G 11=c|41=b|" + BUY + "22|",
                    "F 11=d|41=c|55=DEC73USD|");

            assertThat(read(client, 4)).containsExactly("8 a  0", "8 b a 5", "8 c b 5", "8 d c 4");
        }
    }

    @Test
    void shouldCancelBehindARejectedReplace() {
        try (RawFixClient client = logOn(one, 73002)) {
            send(client, "D 11=a|" + BUY + "20|", "G 11=b|41=a|" + BUY + "20.000001|", "F 11=c|41=b|");

            assertThat(read(client, 3)).containsExactlyInAnyOrder("8 a  0", "9 b a ", "8 c a 4");
        }
    }

    @Test
    void shouldReportTheStatusOfAFilledOrderByEachOfItsIdsAtAnyGateway() {
        try (RawFixClient client = logOn(one, 73003)) {
            send(client, "D 11=a|" + BUY + "20|", "G 11=b|41=a|" + BUY + "21|", "G 11=c|41=b|" + BUY + "60|");
            assertThat(read(client, 3)).endsWith("8 c b 5");
            SANDBOX.rest().as(73004).order("sell", "2", "60");
            send(client, "F 11=late|41=c|");
            assertThat(client.read("9")).contains("|25016=-2011|");
            assertThat(status(client, "late")).contains("|39=2|");

            try (RawFixClient elsewhere = logOn(other, 73003)) {
                for (final String id : List.of("a", "b", "c")) {
                    assertThat(status(client, id)).contains("|11=" + id + "|", "|39=2|", "|14=2|");
                    assertThat(status(elsewhere, id)).contains("|11=" + id + "|", "|39=2|", "|14=2|");
                }
                assertThat(status(elsewhere, "never")).contains("|39=8|", "never had");
            }
        }
    }

    @Test
    void shouldReportTheStatusOfRequestsThatAreStillInFlight() {
        try (RawFixClient client = logOn(one, 73005)) {
            send(client, "D 11=a|" + BUY + "20|", "G 11=b|41=a|" + BUY + "21|", "F 11=c|41=b|");

            assertThat(status(client, "c")).contains("|11=c|", "|39=4|", "|44=21|");
        }
    }

    @Test
    void shouldKnowTheIdOfAReplaceWhoseReportWasNeverStored() throws SQLException {
        try (RawFixClient client = logOn(one, 73006);
                RawFixClient elsewhere = logOn(other, 73006);
                Connection blocker = DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            send(client, "D 11=a|" + BUY + "20|");
            final String session = field(client.read("8"), 56);
            blocker.setAutoCommit(false);
            Sql.execute(blocker, "SELECT FROM fix.session WHERE comp_id = ? FOR UPDATE", session);
            send(client, "G 11=b|41=a|" + BUY + "21|");
            assertThat(read(elsewhere, 2)).containsExactly("8 a  0", "8 a  5");

            send(elsewhere, "G 11=c|41=b|" + BUY + "22|");
            assertThat(read(elsewhere, 1)).containsExactly("8 c a 5");
            send(elsewhere, "F 11=d|41=b|");
            assertThat(read(elsewhere, 1)).containsExactly("8 d c 4");
        }
    }

    @Test
    void shouldStoreNoIdOfARejectedRequest() throws SQLException {
        try (RawFixClient client = logOn(one, 73010);
                Connection database =
                        DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            send(
                    client,
                    "D 11=a|" + BUY + "20|",
                    "F 11=unknown-id|37=999999999|",
                    "F 11=unknown-name|41=none|",
                    "F 11=restricted|41=a|25002=2|",
                    "G 11=unknown-replace|41=none|" + BUY + "21|",
                    "G 11=off-tick|41=a|" + BUY + "20.000001|",
                    "E 25014=list|" + PAIR.replace("38=1", "38=999999"));
            assertThat(read(client, 7))
                    .filteredOn(response -> response.startsWith("9"))
                    .hasSize(5);
            send(client, "G 11=b|41=a|" + BUY + "22|");
            assertThat(read(client, 1)).containsExactly("8 b a 5");

            await().untilAsserted(() -> assertThat(Sql.list(
                            database, "SELECT name FROM fix.alias WHERE account_id = 73010", row -> row.getString(1)))
                    .containsExactly("b"));
        }
    }

    @Test
    void shouldNotGiveTheIdOfAnOpenOrderToAnother() {
        try (RawFixClient client = logOn(one, 73007)) {
            send(client, "D 11=a|" + BUY + "20|", "D 11=x|" + BUY + "20|", "G 11=b|41=a|" + BUY + "21|");
            assertThat(read(client, 3)).endsWith("8 b a 5");

            send(client, "D 11=b|" + BUY + "20|");
            assertThat(client.read()).contains("|150=8|", "ClOrdID (11)");
            send(client, "G 11=x|41=b|" + BUY + "22|");
            assertThat(client.read()).contains("|35=9|", "ClOrdID (11)");

            send(client, "F 11=c|41=b|");
            assertThat(client.read()).contains("|150=4|", "|44=21|");
            send(client, "D 11=b|" + BUY + "23|", "F 11=d|41=b|");
            assertThat(read(client, 2)).containsExactly("8 b  0", "8 d b 4");
        }
    }

    @Test
    void shouldCancelAListRightBehindItAndFromAnotherSession() {
        try (RawFixClient client = logOn(one, 73008);
                RawFixClient elsewhere = logOn(other, 73008)) {
            send(client, "E 25014=first|" + PAIR, "F 11=c|25015=first|");
            // Each order is reported as new and as closed, and the list as executing and as done.
            assertThat(read(client, 6)).anyMatch(report -> report.matches("8 c \\w+ 4"));

            send(client, "E 25014=second|" + PAIR);
            assertThat(client.read("N")).contains("|25014=second|", "|431=3|");
            send(elsewhere, "F 11=d|25015=second|");
            assertThat(read(elsewhere, 8)).anyMatch(report -> report.matches("8 d \\w+ 4"));
        }
    }

    @Test
    void shouldKnowTheIdsOfTheSpotApiAtAnyGateway() {
        final long key = SANDBOX.exchange().createApiKey(73009, true, true);
        final SpotApiClient here = new SpotApiClient(one.restPort(), key);
        final SpotApiClient there = new SpotApiClient(other.restPort(), key);
        await().until(() -> here.send("GET", "openOrderList", "").status() == 200
                && there.send("GET", "openOrderList", "").status() == 200);
        final String named = "symbol=DEC73USD&origClientOrderId=";
        here.send("POST", "order", SpotApiClient.limit("DEC73USD", "BUY", "3", "20", "&newClientOrderId=a"));
        here.send("PUT", "order/amend/keepPriority", named + "a&newQty=2&newClientOrderId=b");
        here.send("PUT", "order/amend/keepPriority", named + "b&newQty=9&newClientOrderId=refused");
        here.send(
                "POST", "order/oco", "symbol=DEC73USD&side=SELL&quantity=1&price=900&stopPrice=1&listClientOrderId=l");
        here.send("DELETE", "orderList", "symbol=DEC73USD&listClientOrderId=l");
        SANDBOX.awaitSeen();

        assertThat(there.send("GET", "order", named + "refused").text("code")).isEqualTo("-2013");
        assertThat(there.send("DELETE", "order", named + "b").text("status")).isEqualTo("CANCELED");
        assertThat(there.send("GET", "order", named + "b").text("origQty")).isEqualTo("2.00000000");
        await().until(() -> there.send("GET", "orderList", "origClientOrderId=l")
                .json()
                .path("listOrderStatus")
                .asText()
                .equals("ALL_DONE"));
    }

    private static RawFixClient logOn(final EdgeGateway gateway, final long account) {
        final RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "ALIAS" + sessions++);
        assertThat(client.logOn(account)).contains("|35=A|");
        return client;
    }

    /** Sends messages in one write. Each is its type, a space and its fields. */
    private static void send(final RawFixClient client, final String... messages) {
        client.sendText(Stream.of(messages)
                .map(message -> client.frame("35=" + message.charAt(0) + "|", message.substring(2)))
                .collect(Collectors.joining()));
    }

    /** Returns the MsgType, ClOrdID, OrigClOrdID and ExecType of the next messages, up to the first session reject. */
    private static List<String> read(final RawFixClient client, final int count) {
        return Stream.generate(client::read)
                .limit(count)
                .takeWhile(message -> !message.contains("|35=3|"))
                .map(message -> String.join(
                        " ", field(message, 35), field(message, 11), field(message, 41), field(message, 150)))
                .toList();
    }

    private static String status(final RawFixClient client, final String id) {
        send(client, "H 11=" + id + "|55=DEC73USD|54=1|790=status|");
        return Stream.generate(client::read)
                .filter(message -> message.contains("|790=status|"))
                .findFirst()
                .orElseThrow();
    }
}
