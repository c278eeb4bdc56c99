package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RandomTrading;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.DataDictionary;
import quickfix.Group;
import quickfix.Message;

/**
 * Compares FIX drop copies and market data with the REST responses. The cluster is not shared, because
 * {@link FirmCases} changes the fee tiers.
 */
@Slow
class FixFeedsTest {
    private static final List<Long> ACCOUNTS = List.of(1001L, 1002L);

    private static Exchange exchange;
    private static Books books;
    private static EdgeGateway first;
    private static EdgeGateway second;
    private static RestClient rest;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        exchange = Exchange.launch(1);
        books = new Books(exchange);
        first = gateway();
        second = gateway();
        rest = new RestClient(first.restPort());
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(first, second, books, exchange);
    }

    private static EdgeGateway gateway() {
        final EdgeGateway gateway = exchange.gateway(ctx -> {
            books.configure(ctx);
            ctx.fix.port = 0;
            ctx.binary.port = 0;
        });
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), 1004);
        return gateway;
    }

    @Test
    void shouldCopyEachFillOnceThoughTheBackOfficeWasCutOffAndAwayAndChangedGateways() throws Exception {
        final long[] keys = ACCOUNTS.stream()
                .mapToLong(account -> exchange.createApiKey(account, false, true))
                .toArray();
        final List<Message> before;
        try (RandomTrading trading = RandomTrading.begin(rest, 21)) {
            try (BackOffice office = new BackOffice(folder, first.fixPort(FixPurpose.DROP_COPY), keys)) {
                office.await(report -> true);
                trading.awaitOrders(60);
                office.cutOff();
                trading.awaitOrders(60);
                final int count = office.received.size();
                await().until(() -> office.received.size() > count + 20);
                before = office.received;
            }
            trading.awaitOrders(200);
            trading.end();
        }
        final String last = rest.as(1002).order("buy", "1", "80").text("order_id");
        final List<Message> reports = new ArrayList<>();
        try (BackOffice office = new BackOffice(folder, second.fixPort(FixPurpose.DROP_COPY), keys)) {
            office.await(report -> BackOffice.text(report, 37).equals(last));
            reports.addAll(before);
            reports.addAll(office.received);
        }

        assertThat(reports.stream().map(report -> Long.valueOf(BackOffice.text(report, 17))))
                .isSorted()
                .doesNotHaveDuplicates();
        for (final long account : ACCOUNTS) {
            final List<Message> own = reports.stream()
                    .filter(report -> BackOffice.text(report, 1).equals(Long.toString(account)))
                    .toList();
            // Orders from before the session are reported only if they change.
            final long firstOrder = own.stream()
                    .filter(report -> BackOffice.text(report, 150).equals("0"))
                    .mapToLong(report -> Long.parseLong(BackOffice.text(report, 37)))
                    .min()
                    .orElseThrow();
            final List<String> fills = tradeIds(account);
            assertThat(own.stream()
                            .filter(report -> BackOffice.text(report, 150).equals("F"))
                            .map(report -> BackOffice.text(report, 1003)))
                    .isNotEmpty()
                    .containsExactlyElementsOf(fills.subList(fills.indexOf(firstTrade(own)), fills.size()));

            final Map<String, String> states = new HashMap<>();
            own.forEach(report -> states.put(
                    BackOffice.text(report, 37),
                    BackOffice.text(report, 14) + " of " + BackOffice.text(report, 38) + ", "
                            + BackOffice.text(report, 151)));
            final JsonNode orders = rest.as(account)
                    .get("/api/v1/orders?limit=500&after=" + (firstOrder - 1))
                    .json()
                    .path("orders");
            assertThat(orders).hasSizeGreaterThan(50);
            orders.forEach(order -> assertThat(states.get(order.path("order_id").asText()))
                    .as(order.toString())
                    .isEqualTo(order.path("filled_quantity").asText() + " of "
                            + order.path("quantity").asText() + ", "
                            + order.path("remaining_quantity").asText()));
        }
    }

    /** Reads all pages, because the number of trades depends on the machine's speed. */
    private static List<String> tradeIds(final long account) {
        final List<String> ids = new ArrayList<>();
        String after = "0";
        while (ids.addAll(rest.as(account)
                .get("/api/v1/account/fills?limit=100&after=" + after)
                .json()
                .findValuesAsText("trade_id"))) {
            after = ids.get(ids.size() - 1);
        }
        return ids;
    }

    @Test
    void shouldContinueAnOrderSessionAtAnotherGateway() {
        try (RawFixClient before = new RawFixClient(first.fixPort(FixPurpose.ORDERS), "MOVING");
                RawFixClient after = new RawFixClient(second.fixPort(FixPurpose.ORDERS), "MOVING")) {
            before.logOn(1004);
            before.send("35=D|", "11=m1|55=DECUSD|54=1|40=2|38=1|44=30|");
            final String orderId = RawFixClient.field(before.read("8"), 37);

            after.next(before.next());
            assertThat(after.logOn(1004, "")).contains("|35=A|34=3|");
            after.send("35=2|", "7=2|16=2|");
            assertThat(after.read("8")).contains("|34=2|", "|43=Y|", "|37=" + orderId + "|");
        }
    }

    @Nested
    class Firms extends FirmCases {
        Firms() {
            super(exchange, first, second);
        }
    }

    private static String firstTrade(final List<Message> reports) {
        return reports.stream()
                .filter(report -> BackOffice.text(report, 150).equals("F"))
                .findFirst()
                .map(report -> BackOffice.text(report, 1003))
                .orElseThrow();
    }

    @Test
    void shouldNotFollowAnAccountWhoseKeyIsSwitchedOff() {
        final long other = exchange.createApiKey(1004, false, false);
        final long own = exchange.createApiKey(1003, false, true);
        try (BackOffice office = new BackOffice(folder, first.fixPort(FixPurpose.DROP_COPY), own, other)) {
            await().until(() -> !office.farewells.isEmpty());
            assertThat(office.farewells.get(0)).contains("FurtherKey (25202) " + other);
            assertThat(office.received).isEmpty();
        }
    }

    @Test
    void shouldKeepTheBookAndTheTradesOfRest() throws Exception {
        final DataDictionary dictionary = new DataDictionary(FixPurpose.MARKET_DATA.dictionary());
        final Map<Character, TreeMap<Double, Double>> book =
                Map.of('0', new TreeMap<>(Comparator.reverseOrder()), '1', new TreeMap<>());
        final List<String> trades = new ArrayList<>();
        try (RawFixClient client = new RawFixClient(second.fixPort(FixPurpose.MARKET_DATA), "MD")) {
            client.logOn(1001);
            client.send("35=V|", "262=book|263=1|264=0|267=3|269=0|269=1|269=2|146=1|55=DECUSD|");
            try (RandomTrading trading = RandomTrading.begin(rest, 22)) {
                trading.awaitOrders(200);
                trading.end();
            }
            // The publisher may skip intermediate books, so place a final order and wait for it.
            assertThat(rest.as(1003).order("buy", "1", "79").status()).isEqualTo(201);
            final JsonNode expected = await().until(
                            () -> rest.get("/api/v1/market/DEC-USD/orderbook?depth=1000")
                                    .json(),
                            json -> json.path("bids").toString().contains("[\"79\","));
            long sequence = 0;
            while (sequence < expected.path("sequence").asLong()) {
                final String text = client.read();
                if (!RawFixClient.field(text, 35).matches("[WX]")) {
                    continue;
                }
                final Message message = new Message(text.replace('|', '\u0001'), dictionary, true);
                for (final Group entry : message.getGroups(268)) {
                    final char type = entry.getChar(269);
                    if (type == '2') {
                        trades.add(entry.getString(1003));
                    } else if (entry.getOptionalString(279).orElse("0").equals("2")) {
                        book.get(type).remove(entry.getDouble(270));
                    } else {
                        book.get(type).put(entry.getDouble(270), entry.getDouble(271));
                    }
                }
                final String last = RawFixClient.field(text, 25044);
                sequence = last.isEmpty() ? sequence : Long.parseLong(last);
            }
            assertThat(levels(book.get('0'))).isEqualTo(levels(expected.path("bids")));
            assertThat(levels(book.get('1'))).isEqualTo(levels(expected.path("asks")));
        }
        final List<String> told = new ArrayList<>();
        rest.get("/api/v1/market/DEC-USD/trades?limit=1000")
                .json()
                .path("trades")
                .forEach(trade -> told.add(0, trade.path("trade_id").asText()));
        assertThat(trades).isNotEmpty();
        assertThat(told).containsSequence(trades);
    }

    private static List<String> levels(final Map<Double, Double> side) {
        return side.entrySet().stream()
                .map(level -> level.getKey() + " " + level.getValue())
                .toList();
    }

    private static List<String> levels(final JsonNode side) {
        final List<String> levels = new ArrayList<>();
        side.forEach(
                level -> levels.add(level.get(0).asDouble() + " " + level.get(1).asDouble()));
        return levels;
    }

    @Test
    void shouldShowAFirstSessionThatRuns() throws Exception {
        runFirstSession(Long.toString(exchange.createApiKey(1005, true, true)));
    }

    @Test
    void shouldContinueTheFirstSessionAndBeginAnotherForAnotherAccount() throws Exception {
        runFirstSession("", "", Long.toString(exchange.createApiKey(1004, true, true)));
    }

    /** Runs the manual's example once for each API key. An empty key stands for the test account. */
    private void runFirstSession(final String... keys) throws Exception {
        final String manual = Files.readString(Repository.file("docs/developers/fix-api.md"));
        final String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> new File(entry).getName().matches("(quickfixj|mina|slf4j-api)-.*"))
                .collect(Collectors.joining(File.pathSeparator));
        // Compile only once, because compiling takes several times as long as the session.
        final String source = Repository.file("docs/examples/FirstFix.java").toString();
        final String[] compilation = {"-proc:none", "-cp", libraries, "-d", folder.toString(), source};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, compilation))
                .isZero();
        final String settings = block(manual, "ini")
                .replaceFirst("SocketConnectPort=\\d+", "SocketConnectPort=" + first.fixPort(FixPurpose.ORDERS))
                .replace(
                        "edge-gateway/src/main/resources",
                        Repository.file("edge-gateway/src/main/resources").toString());
        for (final String key : keys) {
            final Path home = Files.createDirectories(folder.resolve("key" + key));
            Files.writeString(home.resolve("first.cfg"), settings);
            final ProcessBuilder builder = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            // The process is short-lived, and the C2 compiler would double its cost.
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            folder + File.pathSeparator + libraries,
                            "FirstFix")
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("output").toFile());
            if (!key.isEmpty()) {
                builder.environment().put("EXCHANGE_KEY", key);
                builder.environment()
                        .put("EXCHANGE_SECRET", HexFormat.of().formatHex(RestClient.secretOf(Long.parseLong(key), 1)));
            }
            final Process process = builder.start();
            final boolean hasEnded = process.waitFor(60, TimeUnit.SECONDS);
            process.destroyForcibly();
            assertThat(Files.readString(home.resolve("output"))).contains("OrdStatus 0", "OrdStatus 4");
            assertThat(hasEnded).isTrue();
        }
    }

    private static String block(final String manual, final String language) {
        final Matcher block =
                Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(manual);
        assertThat(block.find()).isTrue();
        return block.group(1);
    }
}
