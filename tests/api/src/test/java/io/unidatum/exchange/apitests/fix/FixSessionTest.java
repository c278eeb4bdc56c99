package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the FIX Trading Community's session-level test cases that apply to an acceptor. */
@Isolated("FixClock replaces the clock of every FIX session in the process")
class FixSessionTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(55);

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final String STATUS = "790=1|11=nothing|54=1|55=DEC55USD|";

    private static EdgeGateway gateway;

    @BeforeAll
    static void start() {
        gateway = FixGateways.start(SANDBOX);
    }

    @Test
    void shouldLogOnAnswerTestRequestsAndLogOut() {
        try (RawFixClient client = client()) {
            assertThat(client.logOn(55001)).contains("|35=A|34=1|", "|49=SPOT|", "|108=30|");
            client.send("35=1|", "112=hello|");
            assertThat(client.read()).contains("|35=0|34=2|", "|112=hello|");
            client.send("35=5|", "");
            assertThat(client.read()).contains("|35=5|34=3|");
            assertThat(client.read()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "a test request; FIX.4.4; 35=1|34=1|49=X|52=NOW|56=SPOT|112=x|",
                "another version; FIX.4.2; 35=A|34=1|49=X|52=NOW|56=SPOT|98=0|108=30|141=Y|",
                "no CompIDs; FIX.4.4; 35=A|34=1|52=NOW|98=0|108=30|141=Y|",
                "the wrong counterparty; FIX.4.4; 35=A|34=1|49=X|52=NOW|56=OTHER|98=0|108=30|141=Y|",
                "no heartbeat; FIX.4.4; 35=A|34=1|49=X|52=NOW|56=SPOT|98=0|141=Y|",
                "an unknown account; FIX.4.4; 35=A|34=1|49=X|52=NOW|56=SPOT|98=0|108=30|141=Y|553=77|",
                "a key without a signature; FIX.4.4; 35=A|34=1|49=X|52=NOW|56=SPOT|98=0|108=30|141=Y|553=77|95=1|96=x|"
            })
    void shouldRejectAnInvalidLogonRequest(final String what, final String version, final String fields) {
        try (RawFixClient client = client()) {
            client.sendText(RawFixClient.framed(version, fields.replace("NOW", RawFixClient.now())));
            final String answer = client.read();
            if (answer != null) {
                assertThat(answer).as(what).contains("|35=5|").contains("|58=");
                assertThat(client.read()).as(what).isNull();
            }
        }
    }

    @Test
    void shouldAskForMissingMessagesAndProcessThemInSequence() {
        try (RawFixClient client = client()) {
            client.logOn(55001);
            client.next(4);
            client.send("35=1|", "112=fourth|");
            assertThat(client.read()).contains("|35=2|", "|7=2|");
            client.send("35=4|" + client.header(2) + "43=Y|122=" + RawFixClient.now() + "|123=Y|36=4|");
            assertThat(client.read("0")).contains("|112=fourth|");
            assertThat(client.echo()).isEmpty();
        }
    }

    @Test
    void shouldEndASessionWhoseNumbersGoBack() {
        try (RawFixClient client = client()) {
            client.logOn(55001);
            client.echo();
            client.next(1);
            client.send("35=1|", "112=again|");
            assertThat(client.read()).contains("|35=5|").contains("MsgSeqNum too low");
            assertThat(client.read()).isNull();
        }
    }

    @Test
    void shouldIgnoreAPossibleDuplicate() {
        try (RawFixClient client = client()) {
            client.logOn(55001);
            client.echo();
            client.send("35=1|" + client.header(2) + "43=Y|122=" + RawFixClient.time(-1) + "|112=again|");
            assertThat(client.echo()).isEmpty();
            // A possible duplicate needs an OrigSendingTime that is not later than its SendingTime.
            client.send("35=1|" + client.header(2) + "43=Y|112=again|");
            assertThat(client.read()).contains("|35=3|").contains("|371=122|");
            client.send("35=1|" + client.header(2) + "43=Y|122=" + RawFixClient.time(60) + "|112=again|");
            assertThat(client.read()).contains("|35=3|").contains("|373=10|");
        }
    }

    @Test
    void shouldPlaceOrdersAsTheyWereSentThoughSomeMustBeLookedUpFirst() {
        try (RawFixClient client = client()) {
            client.logOn(55009);
            final List<String> sent = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                sent.add("turn-" + i);
                client.send(
                        "35=D|",
                        (i % 3 == 0 ? "97=Y|" : "") + "11=turn-" + i + "|55=DEC55USD|54=1|40=2|59=1|38=1|44=60|");
            }
            final List<String> placed = new ArrayList<>();
            while (placed.size() < sent.size()) {
                placed.add(RawFixClient.field(client.read("8"), 11));
            }
            assertThat(placed).isEqualTo(sent);
        }
        assertThat(SANDBOX.rest(gateway)
                        .as(55009)
                        .delete("/api/v1/orders?all=true")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldRefuseAResentOrderThatIsTooOld() {
        try (RawFixClient client = client()) {
            client.logOn(55010);
            final String firstSent = RawFixClient.time(-OrderEntry.DEDUPLICATION_WINDOW.toSeconds() - 1);
            client.send("35=D|", "43=Y|122=" + firstSent + "|11=old|55=DEC55USD|54=1|40=2|38=1|44=60|");
            assertThat(client.read("8")).contains("|11=old|", "|150=8|", "arrived too late");
        }
    }

    @Test
    void shouldRefuseAResentListThatIsTooOldUnlessItExists() {
        try (RawFixClient client = client()) {
            client.logOn(55005);
            final String old = "43=Y|122=" + RawFixClient.time(-OrderEntry.DEDUPLICATION_WINDOW.toSeconds() - 1) + "|";
            client.send("35=E|", old + pair(1));
            assertThat(client.read("N")).contains("|431=7|", "arrived too late");

            client.send("35=E|", "97=Y|" + pair(1));
            final String listId = "|66=" + RawFixClient.field(client.read("N"), 66) + "|";
            client.send("35=E|", old + pair(1));
            assertThat(client.read("N")).contains("|431=3|", listId);

            client.send("35=F|", "11=end|25015=pair|");
            assertThat(client.read("N")).contains("|431=6|", listId);
            client.send("35=E|", "97=Y|" + pair(1));
            assertThat(client.read("N")).contains("|431=6|", listId);
        }
    }

    @Test
    void shouldPlaceARejectedListAgainBeforeTheNextMessage() {
        try (RawFixClient client = client()) {
            client.logOn(55006);
            client.send("35=D|", "11=hold|55=DEC55USD|54=2|40=2|38=6000|44=900|");
            client.send("35=E|", pair(6_000));
            assertThat(client.read("N")).contains("|431=7|");

            client.send("35=F|", "11=free|41=hold|");
            client.send("35=E|", pair(6_000));
            client.send("35=q|", "11=all|530=7|");

            assertThat(client.read("r")).contains("|533=2|");
        }
    }

    @Test
    void shouldNotLetAResentOrderOutliveTheMassCancelThatIsResentBehindIt() {
        try (RawFixClient client = client()) {
            client.logOn(55013);
            client.send("35=q|", "11=out|530=7|");
            assertThat(client.read("r")).contains("|533=0|");

            final String resent = "43=Y|122=" + RawFixClient.time(-1) + "|";
            client.send("35=D|", resent + "11=refused|55=DEC55USD|54=1|40=2|38=1|44=10|");
            client.send("35=q|", resent + "11=out|530=7|");

            assertThat(client.read("r")).contains("|533=1|");
        }
    }

    @Test
    void shouldNeitherPlaceNorDenyAResentOrderThatWasInDoubt() throws SQLException {
        final String name = name();
        try (RawFixClient client = new RawFixClient(port(), name);
                Connection database =
                        DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            client.logOn(55013);
            Sql.execute(database, """
                    INSERT INTO fix.note SELECT session_id, 'doubt d', (extract(epoch FROM now()) * 1e9)::bigint
                    FROM fix.session WHERE comp_id = ?""", name);
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            client.logOn(55013);
            client.send("35=D|", "43=Y|122=" + RawFixClient.time(-1) + "|11=d|55=DEC55USD|54=1|40=2|38=1|44=10|");
            client.send("35=H|", "11=d|55=DEC55USD|54=1|");

            assertThat(client.read()).contains("|35=j|", "|379=d|", "not known yet");
        }
    }

    private static String pair(final int quantity) {
        final String sell = "|55=DEC55USD|54=2|38=" + quantity;
        return "25014=pair|1385=1|73=2|11=limit" + sell + "|40=2|44=900|11=stop" + sell + "|40=3|99=1|";
    }

    @Test
    void shouldResendTheRequestedRange() {
        try (RawFixClient client = client()) {
            client.logOn(55001);
            client.send("35=H|", STATUS);
            final String report = client.read("8");
            client.echo();
            client.send("35=2|", "7=1|16=0|");
            assertThat(client.read()).contains("|35=4|34=1|", "|43=Y|", "|123=Y|", "|36=2|");
            final String again = client.read();
            assertThat(again).contains("|35=8|34=2|", "|43=Y|", "|122=");
            assertThat(RawFixClient.field(again, 58)).isEqualTo(RawFixClient.field(report, 58));
            assertThat(client.read()).contains("|35=4|34=3|", "|36=4|");
            assertThat(client.echo()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"ORDERS, 40, 0, 7", "ORDERS, 3, 0, 7", "ORDERS, 2, 1, 16", "MARKET_DATA, 40, 0, 7"})
    void shouldRejectAResendOfNoMessages(final FixPurpose purpose, final int begin, final int end, final int named) {
        try (RawFixClient client = new RawFixClient(gateway.fixPort(purpose), name())) {
            client.logOn(55001);
            client.echo();
            client.send("35=2|", "7=" + begin + "|16=" + end + "|");
            assertThat(client.read()).contains("|35=3|34=3|", "|371=" + named + "|");
            assertThat(client.echo()).isEmpty();
        }
    }

    @Test
    void shouldResendFromTheNumberThatALogonExpectsBeforeAnyNewReport() {
        final String name = name();
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55007, "141=Y|789=1|")).contains("|35=A|34=1|", "|789=2|");
            client.send("35=D|", "11=missed|55=DEC55USD|54=1|40=2|38=1|44=10|");
            client.read("8");
            client.send("35=5|", "");
            assertThat(client.read()).contains("|35=5|34=3|");
        }
        SANDBOX.rest(gateway).as(55007).delete("/api/v1/orders?all=true");
        try (RawFixClient client = new RawFixClient(port(), name)) {
            client.next(4);
            assertThat(client.logOn(55007, "789=2|")).contains("|35=A|34=4|", "|789=5|");
            assertThat(client.read()).contains("|35=8|34=2|", "|43=Y|", "|11=missed|");
            assertThat(client.read()).contains("|35=4|34=3|", "|123=Y|", "|36=5|");
            assertThat(client.read()).contains("|35=8|34=5|", "|150=4|");
            assertThat(client.echo()).isEmpty();
        }
    }

    @Test
    void shouldAskForMissingMessagesInItsLogonIfTheClientDoesSo() {
        try (RawFixClient client = client()) {
            client.next(5);
            assertThat(client.logOn(55001, "789=1|")).contains("|35=A|34=1|", "|789=1|");
            client.send("35=4|" + client.header(1) + "43=Y|122=" + RawFixClient.now() + "|123=Y|36=6|");
            assertThat(client.echo()).as("no ResendRequest").isEmpty();
        }
    }

    /** The client has counted a Logout of another gateway, and counts this gateway's too. */
    @Test
    void shouldRefuseALogonThatExpectsTooMuchButNotForEver() {
        final String name = name();
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55001, "789=2|")).contains("|35=5|", "(789) too high");
            assertThat(client.read()).isNull();
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55001, "789=3|")).contains("|35=A|34=3|");
            assertThat(client.echo()).isEmpty();
        }
    }

    @Test
    void shouldStateTheMessagesThatItCanNoLongerResend() throws SQLException {
        final String name = name();
        try (RawFixClient client = new RawFixClient(port(), name);
                Connection database =
                        DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            client.logOn(55001);
            client.echo();
            Sql.execute(
                    database,
                    "INSERT INTO fix.expiry SELECT session_id, epoch, 1 FROM fix.session WHERE comp_id = ?",
                    name);

            client.send("35=2|", "7=2|16=0|");
            assertThat(client.echo()).contains("|35=4|").doesNotContain("|35=B|");
            client.send("35=2|", "7=1|16=0|");
            assertThat(client.read()).contains("|35=4|34=1|");
            assertThat(client.read()).contains("|35=B|", "|148=REPORTS_MISSING: messages up to 1 ");
        }
    }

    @Test
    void shouldResetBothSequencesAndKeepThem() {
        final String name = name();
        try (RawFixClient client = new RawFixClient(port(), name)) {
            client.logOn(55001);
            client.echo();
            client.send("35=5|", "");
            client.read("5");
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            client.next(4);
            assertThat(client.logOn(55001, "")).contains("|35=A|34=4|");
            client.send("35=4|", "36=20|");
            client.next(20);
            assertThat(client.echo()).isEmpty();
            // A SequenceReset cannot lower the sequence number.
            client.send("35=4|" + client.header(client.next()) + "36=5|");
            assertThat(client.read()).contains("|35=3|").contains("|373=5|");
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55001)).contains("|35=A|34=1|", "|141=Y|");
            assertThat(client.echo()).isEmpty();
        }
    }

    /** QuickFIX for C++ and Python counts every Logout, including those that refuse a Logon. */
    @Test
    void shouldResumeFromTheSequenceNumberThatTheClientExpects() {
        final String name = name();
        for (int i = 0; i < 3; i++) {
            try (RawFixClient client = new RawFixClient(port(), name)) {
                client.send("35=A|", "98=0|108=999|553=55001|");
                assertThat(client.read()).contains("|35=5|34=0|");
            }
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55001, "")).contains("|35=A|34=4|");
            client.send("35=5|", "58=MsgSeqNum too low, expecting 20 but received 4|");
            assertThat(client.read()).contains("|35=5|34=20|");
        }
    }

    @Test
    void shouldNotConsumeAClientsSequenceNumbersForRefusedLogons() {
        final String name = name();
        try (RawFixClient stranger = new RawFixClient(port(), name)) {
            stranger.send("35=A|", "98=0|108=30|553=55001|95=5|96=wrong|");
            assertThat(stranger.read()).contains("|35=5|34=0|");
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55001, "")).contains("|35=A|34=1|");
        }
    }

    @Test
    void shouldAdviseAClientThatHasLostItsSequence() {
        final String name = name();
        try (RawFixClient client = new RawFixClient(port(), name)) {
            client.logOn(55001);
            client.echo();
            // Without a Logout, the gateway may detect the disconnect only after the next Logon.
            client.send("35=5|", "");
            assertThat(client.read()).contains("|35=5|");
        }
        try (RawFixClient client = new RawFixClient(port(), name)) {
            assertThat(client.logOn(55001, ""))
                    .contains("expecting 4 but received 1")
                    .contains("ResetSeqNumFlag (141)");
        }
    }

    @Test
    void shouldTradeWithAClientThatKnowsOnlyTheFieldsOfFix44() {
        try (FixTrader trader = new FixTrader("STOCK", 55011, null, "FIX44.xml", List.of("554=none"), port())) {
            trader.awaitLogon();
            final String order = "|55=DEC55USD|54=1|60=20260101-00:00:00|";
            trader.send("D", "11=s1" + order + "40=2|38=2|44=90");
            trader.report("s1", '0');
            SANDBOX.rest(gateway).as(55012).order("sell", "1", "90");
            assertThat(FixTrader.text(trader.report("s1", 'F'), 6)).isEqualTo("90");
            trader.send("F", "11=s2|41=s1" + order + "38=2");
            trader.report("s2", '4');
            trader.send("F", "11=s3|41=s1" + order + "38=2");
            trader.await(message -> FixTrader.type(message).equals("9"));
            trader.send("D", "11=s4" + order + "40=4|38=2|44=90|99=95");
            assertThat(FixTrader.text(trader.report("s4", '0'), 99)).isEqualTo("95");
            trader.send("D", "11=s5" + order + "40=2|38=2|44=90.123456");
            trader.report("s5", '8');
            trader.send("q", "11=s6|530=7|60=20260101-00:00:00");
            trader.await(message -> FixTrader.type(message).equals("r"));
            assertThat(trader.farewells).extracting(FixTrader::type).doesNotContain("3");
        }
    }

    @Test
    void shouldNotAskForTheLogoutOfAClientThatComesBackAtOnce() {
        final String name = name();
        int next = 1;
        for (int i = 0; i < 30; i++) {
            try (RawFixClient client = new RawFixClient(port(), name)) {
                client.next(next);
                client.logOn(55001, "");
                assertThat(client.echo()).as("log-on %d", i).isEmpty();
                client.send("35=5|", "");
                assertThat(client.read()).contains("|35=5|");
                next = client.next();
            }
        }
    }

    /** The new Logon may arrive before the gateway has detected the disconnect or stored the sequence numbers. */
    @Test
    void shouldNotAskForTheLastMessageOfAClientThatLostItsConnection() {
        final String name = name();
        int next = 1;
        for (int i = 0; i < 30; i++) {
            try (RawFixClient client = new RawFixClient(port(), name)) {
                client.next(next);
                client.logOn(55001, "");
                assertThat(client.echo()).as("log-on %d", i).isEmpty();
                client.echo();
                next = client.next();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "a field that does not exist; 35=H|; 99999=x|; 371=99999|",
                "a field of another message; 35=1|; 112=x|55=DEC55USD|; 371=55|",
                "a missing field; 35=D|; 11=a|54=1|55=DEC55USD|38=1|; 371=40|",
                "a field without a value; 35=H|; 11=|55=DEC55USD|54=1|; 371=11|",
                "a value that is not allowed; 35=H|; 11=a|55=DEC55USD|54=9|; 371=54|",
                "a value of another type; 35=V|; 262=a|263=1|264=x|; 372=V|",
                "a NUL; 35=D|; 11=a|55=DEC55USD\0|54=1|40=2|38=1|44=90|; 371=55|",
                "a field twice; 35=H|; 11=a|11=b|55=DEC55USD|54=1|; 371=11|",
                "a list with too few entries; 35=E|; 25014=a|1385=1|73=2|11=a|40=2|54=1|55=DEC55USD|; 371=73|",
                "a message that does not exist; 35=ZZ|; 58=x|; 372=ZZ|"
            })
    void shouldRefuseAnIncorrectMessageAndStayLoggedOn(
            final String what, final String type, final String body, final String named) {
        try (RawFixClient client = client()) {
            client.logOn(55001);
            client.send(type, body);
            final String reject = client.read();
            assertThat(RawFixClient.field(reject, 35)).as(what + ": " + reject).matches("[3j]");
            assertThat(reject).as(what).contains("|45=2|", "|" + named);
            assertThat(client.echo()).as(what).isEmpty();
        }
    }

    @Test
    void shouldIgnoreGarbledMessages() {
        try (RawFixClient client = client()) {
            client.logOn(55001);
            final String good = RawFixClient.framed("FIX.4.4", "35=1|" + client.header(2) + "112=x|");
            client.sendText(good.replaceFirst("10=[0-9]{3}", "10=" + (good.contains("10=000") ? "001" : "000")));
            client.sendText(good.replaceFirst("9=[0-9]+", "9=5"));
            assertThat(client.echo()).isEmpty();
        }
    }

    @Test
    void shouldCloseASessionAfterADifferentCompId() {
        try (FixClock clock = new FixClock();
                RawFixClient client = client()) {
            client.logOn(55001);
            client.send("35=1|34=2|49=OTHER|52=" + RawFixClient.now() + "|56=SPOT|112=x|");
            assertThat(client.read()).contains("|35=3|").contains("|373=9|");
            assertThat(client.read()).contains("|35=5|");
            // The gateway waits two seconds for a Logout in reply.
            clock.advance(Duration.ofSeconds(3));
            assertThat(client.read()).isNull();
        }
    }

    @Test
    void shouldAcceptOnlyOneConnectionForEachSession() {
        final String name = name();
        try (RawFixClient first = new RawFixClient(port(), name);
                RawFixClient second = new RawFixClient(port(), name)) {
            first.logOn(55001);
            assertThat(second.logOn(55001)).contains("|35=A|");
            assertThat(first.read()).contains("|35=5|");
            assertThat(first.read()).isNull();
            assertThat(second.echo()).isEmpty();
        }
    }

    @Test
    void shouldSendHeartbeatsAndLogOutASilentClient() {
        try (FixClock clock = new FixClock();
                RawFixClient client = client()) {
            client.logOn(55001);
            clock.advance(Duration.ofSeconds(31));
            assertThat(client.read()).contains("|35=0|");
            clock.advance(Duration.ofSeconds(15));
            assertThat(client.read()).contains("|35=1|", "|112=");
            clock.advance(Duration.ofSeconds(30));
            assertThat(client.read("5")).as("who does not answer is gone").isNotEqualTo("");
        }
    }

    /** This is the first tier's test of the other two services. {@link FixFeedsTest} has their variants. */
    @Test
    void shouldShowATradeInMarketDataAndInADropCopy(@TempDir final Path folder) {
        final long key = SANDBOX.exchange().createApiKey(55002, false, true);
        final RestClient rest = new RestClient(gateway.restPort(), "ETH55/USD");
        try (RawFixClient feed = new RawFixClient(gateway.fixPort(FixPurpose.MARKET_DATA), name());
                BackOffice office = new BackOffice(folder, gateway.fixPort(FixPurpose.DROP_COPY), key)) {
            office.awaitLogon();
            feed.logOn(55002);
            feed.send("35=V|", "262=book|263=1|264=0|267=3|269=0|269=1|269=2|146=1|55=ETH55USD|");
            assertThat(feed.read("W")).contains("|55=ETH55USD|");

            final String orderId = rest.as(55002).order("buy", "2", "70").text("order_id");
            assertThat(feed.read("X")).contains("|269=0|", "|270=70|", "|271=2|");
            rest.as(55003).order("sell", "2", "70");

            await().until(() -> feed.read("X"), update -> update.contains("|269=2|"));
            office.await(report -> BackOffice.text(report, 150).equals("F")
                    && BackOffice.text(report, 37).equals(orderId));
        }
    }

    private static RawFixClient client() {
        return new RawFixClient(port(), name());
    }

    private static String name() {
        return "T" + NAMES.incrementAndGet();
    }

    private static int port() {
        return gateway.fixPort(FixPurpose.ORDERS);
    }
}
