package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends requests as a stock order system does, and checks that each of their fields is obeyed or refused. */
@Slow
class FixFieldsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(59);

    private static final long ACCOUNT = 59001;
    private static final String BID = "55=DEC59USD|54=1|38=2|";
    private static final String LIMIT = BID + "40=2|44=10|";
    private static final String DESCRIPTION = "1=DESK-2|21=1|58=by the trader|60=20270105-12:00:00|100=SPOT|167=FOR|"
            + "207=SPOT|526=second|528=A|453=2|448=firm|447=D|452=1|448=ann|447=D|452=11|";
    private static final String EXPIRY = RawFixClient.time(3_600);

    private static EdgeGateway gateway;
    private static RawFixClient client;
    private static int ids;

    @BeforeAll
    static void start() {
        gateway = FixGateways.start(SANDBOX);
        client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "FIELDS");
        client.send("35=A|", "142=LDN|98=0|108=30|141=Y|383=4096|384=1|372=D|385=S|464=N|553=" + ACCOUNT + "|");
        assertThat(client.read()).contains("|35=A|");
    }

    @AfterAll
    static void stop() {
        client.close();
    }

    @BeforeEach
    void cancelAll() {
        ask("q", id(), "530=7|");
    }

    @Test
    void shouldExecuteRequestsWithDescriptiveFields() {
        final String order = id();
        final String replace = id();
        client.send("35=D|", "115=CLIENT|11=" + order + "|" + DESCRIPTION + "15=USD|" + LIMIT);
        assertThat(responseTo(order)).contains("|150=0|");
        assertThat(ask("G", replace, "41=" + order + "|66=1|15=DEC|" + DESCRIPTION + BID + "44=11|"))
                .contains("Currency (15)");
        assertThat(ask("G", id(), "41=" + replace + "|66=1|15=DEC59|" + DESCRIPTION + BID + "44=11|"))
                .contains("|150=5|", "|44=11|");
        client.send("35=H|", "790=status|11=" + order + "|" + DESCRIPTION);
        assertThat(readUntil("|790=status|")).contains("|150=I|");
        assertThat(ask("F", id(), "41=" + order + "|66=1|9999=x|" + DESCRIPTION + LIMIT))
                .contains("|150=4|");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "40=2|44=10|59=1|18=6|25001=3|; 44=11|",
                "40=2|44=10|59=6|126=EXPIRY|; 44=11|",
                "40=2|44=10|59=0|111=1|7940=5|847=1000000|; 44=11|",
                "40=4|44=900|59=1|1100=4|1101=1|1102=900|1107=2|1109=U|25103=Y|25104=N|25105=N|; 44=901|",
                "40=3|59=1|25009=100|; 38=3|"
            })
    void shouldReplaceAnOrderWhoseOtherTermsAreRestated(final String terms, final String change) {
        trade("100");
        final String order = id();
        final String fields = BID + terms.replace("EXPIRY", EXPIRY);
        final String placed = ask("D", order, fields);
        assertThat(placed).contains("|150=0|");
        final String changed = fields.replaceFirst("\\b" + change.substring(0, 3) + "[^|]*\\|", change);

        assertThat(ask("G", id(), "41=" + order + "|" + changed)).contains("|150=5|", "|" + change);
    }

    @Test
    void shouldReplaceATriggeredOrderThatRestatesItsStopPrice() {
        trade("100");
        final String order = id();
        ask("D", order, BID + "40=4|44=10|99=90|");
        assertThat(responseTo(order)).contains("|636=Y|");

        assertThat(ask("G", id(), "41=" + order + "|" + BID + "40=4|44=11|99=90|"))
                .contains("|150=5|", "|44=11|");
    }

    /** The replace is sent right behind its order, which the gateway therefore does not know yet. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "59=1|; 59=3|; TimeInForce (59)",
                "59=0|; 59=1|; TimeInForce (59)",
                "59=6|126=EXPIRY|; 59=1|; TimeInForce (59)",
                "59=6|126=EXPIRY|; 59=6|126=20990101-00:00:00|; ExpireTime (126)",
                "59=1|; 18=6|; ExecInst (18)",
                "18=6|; 18=6 E|; ExecInst (18)",
                "59=1|; 111=1|; MaxFloor (111)",
                "59=1|; 1109=U|; TriggerPriceDirection (1109)",
                "59=1|; 25009=100|; TriggerTrailingDeltaBips (25009)",
                "59=1|; 25001=3|; SelfTradePreventionMode (25001)",
                "59=1|; 25104=Y|; Persistent (25104)",
                "59=1|; 25105=Y|; KeepOnDisconnect (25105)"
            })
    void shouldRefuseToChangeAFixedTerm(final String terms, final String change, final String named) {
        final String order = id();
        final String replace = id();
        client.sendText(client.frame("35=D|", "11=" + order + "|" + LIMIT + terms.replace("EXPIRY", EXPIRY))
                + client.frame("35=G|", "11=" + replace + "|41=" + order + "|" + BID + "44=11|" + change));

        assertThat(responseTo(replace)).contains("|35=9|", "|58=" + named + ": cannot be changed");
        assertThat(ask("F", id(), "41=" + replace + "|")).contains("|150=4|", "|44=10|");
    }

    @Test
    void shouldAmendOnlyToASmallerQuantity() {
        final String order = id();
        ask("D", order, LIMIT);

        assertThat(ask("XAK", id(), "41=" + order + "|38=3|")).contains("|35=XAR|", "|58=OrderQty (38)");
        assertThat(ask("XAK", id(), "41=" + order + "|38=1|")).contains("|150=5|", "|38=1|");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "D; " + LIMIT + "110=1|; |58=MinQty (110): is not supported",
                "D; " + LIMIT + "168=20990101-00:00:00|; |58=EffectiveTime (168)",
                "D; " + LIMIT + "388=0|389=1|; |58=DiscretionInst (388)",
                "D; " + LIMIT + "78=2|79=a|80=1|79=b|80=1|; |58=AllocAccount (79)",
                "D; " + LIMIT + "167=FUT|; |58=SecurityType (167): is not supported with this value",
                "D; " + LIMIT + "211=1|; |58=PegOffsetValue (211)",
                "D; " + LIMIT + "847=1|; |58=TargetStrategy (847)",
                "D; " + LIMIT + "18=G|; |58=ExecInst (18)",
                "D; " + LIMIT + "15=EUR|; |58=Currency (15)",
                "D; " + LIMIT + "1109=U|; |371=1109|",
                "D; " + LIMIT + "1=59002|; |371=1|",
                "D; " + BID + "40=3|99=900|1102=901|; |371=1102|",
                "D; 55=DEC59USD|54=1|40=1|152=5|15=DEC59|; |58=Currency (15)",
                "G; 41=none|44=11|110=1|; |58=MinQty (110)",
                "F; 41=none|1=59002|; |371=1|",
                "q; 530=7|1=59002|; |371=1|",
            })
    void shouldRefuseByNameWhatItWouldNotObey(final String type, final String fields, final String named) {
        assertThat(ask(type, id(), fields)).contains(named);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "68=3|; 58=x|; |58=TotNoOrders (68)",
                "68=2|; 1=59002|; |371=1|",
                "68=2|; 25010=1|25011=3|25012=0|25013=2|; |58=NoListTriggeringInstructions (25010)",
                "68=2|394=3|; 67=2|" + DESCRIPTION + "; |431=3|"
            })
    void shouldReadTheStandardFieldsOfAList(final String ofList, final String ofExit, final String expected) {
        final String list = id();
        client.send(
                "35=E|",
                "25014=" + list + "|1385=2|" + ofList + "73=2|11=" + id() + "|" + LIMIT + "11=" + id()
                        + "|55=DEC59USD|54=2|40=2|44=900|" + ofExit);

        assertThat(readUntil("|25014=" + list + "|")).contains(expected);
    }

    @Test
    void shouldTellWhichFieldsHaveNotNarrowedAMassCancel() {
        ask("D", id(), LIMIT);
        ask("D", id(), "55=ETH59USD|54=1|38=1|40=2|44=10|");

        assertThat(ask("q", id(), "530=7|55=DEC59USD|336=1|15=DEC|470=US|5001=desk|" + DESCRIPTION))
                .contains("|531=7|", "|533=2|", "Symbol (55)", "Account (1)")
                .doesNotContain("|55=");
    }

    @Test
    void shouldReportTheStatusOfOneSide() {
        ask("D", id(), LIMIT);
        ask("D", id(), "55=DEC59USD|54=2|38=1|40=2|44=900|");
        client.send("35=AF|", "584=sells|585=7|54=2|");

        assertThat(readUntil("|584=sells|")).contains("|54=2|", "|911=1|");
    }

    @Test
    void shouldRefuseFullRefreshesOnlyInASubscription() {
        final String book = "264=1|265=0|267=1|269=0|146=1|55=DEC59USD|167=FOR|207=SPOT|";
        try (RawFixClient feed = new RawFixClient(gateway.fixPort(FixPurpose.MARKET_DATA), "FIELDS")) {
            feed.logOn(ACCOUNT, "141=Y|789=1|");
            feed.send("35=V|", "262=changes|263=1|" + book);
            assertThat(feed.read()).contains("|35=Y|", "|281=6|", "MDUpdateType (265)");
            feed.send("35=V|", "262=once|263=0|" + book);
            assertThat(feed.read()).contains("|35=W|");
        }
    }

    private static void trade(final String price) {
        SANDBOX.rest(gateway).as(59002).order("buy", "1", price);
        SANDBOX.rest(gateway).as(59003).order("sell", "1", price);
    }

    private static String id() {
        return "id" + ++ids;
    }

    private static String ask(final String type, final String id, final String fields) {
        client.send("35=" + type + "|", "11=" + id + "|" + fields);
        return responseTo(id);
    }

    private static String responseTo(final String id) {
        return readUntil("|11=" + id + "|");
    }

    /** Returns the next message that has a field, or the next Reject. */
    private static String readUntil(final String field) {
        String message = client.read();
        while (!message.contains(field) && !RawFixClient.field(message, 35).matches("[3j]")) {
            message = client.read();
        }
        return message;
    }
}
