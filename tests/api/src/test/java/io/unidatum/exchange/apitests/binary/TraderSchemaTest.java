package io.unidatum.exchange.apitests.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.SubscribeEncoder;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Speaks the served traders' schema with a gateway, and builds and runs the example market makers by the manual. */
@Slow
class TraderSchemaTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(97);

    private static final String EXAMPLES = "clients/binary/";
    private static final int SCHEMA_ID = 7;
    private static final long TAKER = 97_010;

    @TempDir
    private Path folder;

    @BeforeEach
    void download() throws IOException {
        Files.writeString(
                folder.resolve("traders.xml"),
                SANDBOX.rest().get("/docs/sbe/traders.xml").http().body());
        Files.createDirectories(folder.resolve(EXAMPLES));
        for (final String name : List.of("maker.cpp", "maker.py", "requirements.txt")) {
            Files.copy(Repository.file(EXAMPLES + name), folder.resolve(EXAMPLES + name));
        }
    }

    @Test
    void shouldAnswerATraderInTheSchemaOfItsLogon() throws IOException {
        try (RawBinaryClient client =
                new RawBinaryClient(SANDBOX.sharedGateway().binaryPort())) {
            client.write(inTraderSchema(client.logon(0, null, 97_005), "Logon"));
            assertIs(client.next(), "LogonAccepted");

            final UnsafeBuffer order = BinaryTrader.order(972, Side.BUY, 100 * BinaryTrader.ONE, "one-schema");
            client.write(inTraderSchema(RawBinaryClient.framed(order, order.capacity()), "NewOrder"));

            assertIs(client.next(), "CommandOutcome");
            assertThat(openOrders(97_005)).containsExactly("buy 1 at 100");
        }
    }

    @Test
    void shouldSendMarketDataInTheSchemaOfTheSubscription() throws IOException {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final SubscribeEncoder subscribe =
                new SubscribeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        subscribe.symbol("NO/SUCH").channel(DataChannel.TICKER);
        try (RawBinaryClient client =
                new RawBinaryClient(SANDBOX.sharedGateway().binaryPort())) {
            client.write(inTraderSchema(RawBinaryClient.framed(buffer, subscribe.limit()), "Subscribe"));

            RawBinaryClient.Message message = client.next();
            while (message.templateId() == templateId("DataHeartbeat")) {
                message = client.next();
            }
            assertIs(message, "SubscriptionStatus");
        }
    }

    @Test
    void shouldGenerateJavaThatCompiles() throws IOException, InterruptedException {
        provideSbeTool();

        final String output = shell(commandsOfManual("Codecs").replace("=Cpp", "=Java")
                + "javac -J-XX:TieredStopAtLevel=1 -proc:none -cp sbe-all.jar unidatum/sbe/*.java");

        assertThat(output).doesNotContainIgnoringCase("warning");
        assertThat(folder.resolve("unidatum/sbe/MassQuoteEncoder.class")).exists();
    }

    @Test
    @Needs(Tool.CXX)
    void shouldMakeAMarketInCpp() throws IOException, InterruptedException {
        provideSbeTool();
        shell(commandsOfManual("Codecs") + commandsOfManual("In C++").replace("c++ ", "c++ -Wall -Wextra -Werror "));

        assertMakesAMarket(97_001, folder.resolve("maker").toString());
    }

    @Test
    @Needs(Tool.PYTHON)
    void shouldMakeAMarketInPython() throws IOException, InterruptedException {
        shell(commandsOfManual("In Python"));
        shell("venv/bin/python " + Repository.file("tests/compatibility/sbe_round_trip.py"));

        assertMakesAMarket(97_002, folder.resolve("venv/bin/python").toString(), EXAMPLES + "maker.py");
    }

    @Test
    void shouldMakeTwoMarketsInJava() throws IOException, InterruptedException {
        final long account = 97_003;
        final String[] quotes = {
            "buy 5 at 99.9", "buy 5 at 99.8", "buy 5 at 99.7",
            "sell 5 at 100.1", "sell 5 at 100.2", "sell 5 at 100.3",
            "buy 0.1 at 2999.9", "buy 0.1 at 2999.8", "buy 0.1 at 2999.7",
            "sell 0.1 at 3000.1", "sell 0.1 at 3000.2", "sell 0.1 at 3000.3"
        };
        final String[] nearItsLimit = Stream.of(quotes)
                .filter(quote -> !quote.equals("buy 5 at 99.7"))
                .toArray(String[]::new);
        final Path output = folder.resolve("maker.txt");
        final Process maker = withKey(account, process(output, "sh", "-c", "exec " + javaMakerOfManual()))
                .start();
        try {
            await().atMost(2, TimeUnit.MINUTES)
                    .until(() -> !maker.isAlive() || !openOrders(account).isEmpty());
            awaitOrders(account, output, quotes);

            take("sell", "2", "99.9");
            awaitOrders(account, output, quotes);

            take("sell", "10", "99.8");
            await().untilAsserted(() -> assertThat(output).content().contains("DEC97/USD protection has fired"));
            awaitOrders(account, output, nearItsLimit);

            maker.destroy();
            assertThat(maker.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(openOrders(account)).isEmpty();
        } finally {
            maker.destroyForcibly().waitFor();
        }

        assertThat(Files.readAllLines(output))
                .filteredOn(line -> line.contains(" fill: "))
                .map(line -> line.replaceFirst("fee [-.\\d]+, ", ""))
                .containsExactly(
                        "DEC97/USD fill: BUY 2 at 99.9, position 2",
                        "DEC97/USD fill: BUY 5 at 99.9, position 7",
                        "DEC97/USD fill: BUY 5 at 99.8, position 12");
        assertThat(orders(account, "cancelled").findValuesAsText("cancel_reason"))
                .contains("maker_protection");
    }

    /** Returns the manual's command for this sandbox, and links to the folders that it names. */
    private String javaMakerOfManual() throws IOException {
        for (final String name : List.of("docs", "trader-client")) {
            Files.createSymbolicLink(folder.resolve(name), Repository.file(name).toAbsolutePath());
        }
        final String page = Files.readString(Repository.file("docs/developers/binary-api.md"));
        return commandsOf(page, "A market maker")
                .replace("java --add-opens", "java -XX:TieredStopAtLevel=1 --add-opens")
                .replace(
                        "localhost 8100", "127.0.0.1 " + SANDBOX.sharedGateway().binaryPort())
                .replace("/USD", "97/USD");
    }

    private static ProcessBuilder withKey(final long account, final ProcessBuilder builder) {
        final long key = SANDBOX.exchange().createApiKey(account, true, true);
        builder.environment().put("EXCHANGE_KEY", Long.toString(key));
        builder.environment().put("EXCHANGE_SECRET", HexFormat.of().formatHex(RestClient.secretOf(key, 1)));
        return builder;
    }

    private void assertMakesAMarket(final long account, final String... program)
            throws IOException, InterruptedException {
        final Path output = folder.resolve("maker.txt");
        try (NewerGateway gateway = new NewerGateway(SANDBOX.sharedGateway().binaryPort())) {
            final ProcessBuilder builder = withKey(account, process(output, program));
            builder.command()
                    .addAll(List.of("127.0.0.1", Integer.toString(gateway.port()), "DEC97/USD", "99", "101", "5"));
            final Process maker = builder.start();
            try {
                awaitOrders(account, output, "buy 5 at 99", "sell 5 at 101");

                take("sell", "1", "99");
                awaitOrders(account, output, "buy 4 at 99", "sell 6 at 101");

                gateway.breakAtNextFill(NewerGateway.Break.BEFORE_FILL);
                take("sell", "1", "99");
                awaitOrders(account, output, "buy 3 at 99", "sell 7 at 101");

                gateway.breakAtNextFill(NewerGateway.Break.AFTER_FILL);
                take("buy", "3", "101");
                awaitOrders(account, output, "buy 6 at 99", "sell 4 at 101");
            } finally {
                maker.destroyForcibly().waitFor();
            }
            awaitOrders(account, output);
            assertStaysOutOnceSuperseded(account, builder);
        }

        final List<String> lines = Files.readAllLines(output);
        assertThat(lines)
                .filteredOn(line -> line.startsWith("fill"))
                .containsExactly("fill at 99: position 1", "fill at 99: position 2", "fill at 101: position -1");
        assertThat(lines).filteredOn(line -> line.startsWith("logged on")).hasSizeGreaterThanOrEqualTo(3);
        assertThat(orders(account, "cancelled").findValuesAsText("cancel_reason"))
                .contains("disconnect");
    }

    /** Runs the maker again, and takes its connection over while it is disconnected. */
    private void assertStaysOutOnceSuperseded(final long account, final ProcessBuilder builder)
            throws IOException, InterruptedException {
        final int port = SANDBOX.sharedGateway().binaryPort();
        final Path output = folder.resolve("superseded.txt");
        try (CutLine line = new CutLine(port)) {
            builder.command().set(builder.command().indexOf("127.0.0.1") + 1, Integer.toString(line.port()));
            final Process maker = builder.redirectOutput(output.toFile()).start();
            try {
                awaitOrders(account, output, "buy 5 at 99", "sell 5 at 101");
                final JsonNode risk =
                        SANDBOX.rest().as(account).get("/api/v1/account/risk").json();
                final BinaryClientContext ctx = new BinaryClientContext()
                        .testAccount(account)
                        .cancelOnDisconnect(
                                risk.at("/connections/0/connection_id").asLong(), 0);
                line.silence();
                try (BinaryTrader standby = new BinaryTrader(ctx, port).loggedOn()) {
                    line.cut();
                    line.mend();

                    await().until(() -> !maker.isAlive() || standby.lastLogout != null);
                    assertThat(output).content().contains("another program has taken over");
                }
            } finally {
                maker.destroyForcibly().waitFor();
            }
        }
    }

    private static void take(final String side, final String quantity, final String price) {
        final RestClient.Response response = SANDBOX.rest().as(TAKER).order(side, quantity, price);
        assertThat(response.json().findValuesAsText("status"))
                .as(response.http().body())
                .contains("filled");
    }

    private static void awaitOrders(final long account, final Path output, final String... expected) {
        await().untilAsserted(() -> assertThat(openOrders(account))
                .as("the maker printed: %s", Files.readString(output))
                .containsExactlyInAnyOrder(expected));
    }

    private static List<String> openOrders(final long account) {
        SANDBOX.awaitSeen();
        final List<String> open = new ArrayList<>();
        for (final JsonNode order : orders(account, "open")) {
            open.add("%s %s at %s"
                    .formatted(
                            order.get("side").asText(), amount(order, "remaining_quantity"), amount(order, "price")));
        }
        return open;
    }

    private static JsonNode orders(final long account, final String status) {
        return SANDBOX.rest()
                .as(account)
                .get("/api/v1/orders?status=" + status)
                .json()
                .get("orders");
    }

    private static String amount(final JsonNode order, final String field) {
        return new BigDecimal(order.get(field).asText()).stripTrailingZeros().toPlainString();
    }

    private byte[] inTraderSchema(final byte[] frame, final String name) throws IOException {
        new MessageHeaderEncoder()
                .wrap(new UnsafeBuffer(frame), SimpleOpenFraming.HEADER_LENGTH)
                .templateId(templateId(name))
                .schemaId(SCHEMA_ID)
                .version(0);
        return frame;
    }

    private void assertIs(final RawBinaryClient.Message message, final String name) throws IOException {
        assertThat(new MessageHeaderDecoder().wrap(message.buffer(), 0).schemaId())
                .isEqualTo(SCHEMA_ID);
        assertThat(message.templateId()).as(name).isEqualTo(templateId(name));
    }

    private int templateId(final String name) throws IOException {
        final String schema = Files.readString(folder.resolve("traders.xml"));
        return Integer.parseInt(found("<sbe:message name=\"" + name + "\" id=\"(\\d+)\"", schema));
    }

    private static String commandsOfManual(final String heading) {
        return commandsOf(SANDBOX.rest().get("/docs/schemas.md").http().body(), heading);
    }

    /** Returns the first block of shell commands below a heading. */
    private static String commandsOf(final String page, final String heading) {
        return found("(?s)# " + Pattern.quote(heading) + "\n.*?```sh\n(.*?)```", page);
    }

    private static String found(final String pattern, final String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("not found: " + pattern))
                .group(1);
    }

    /** Puts a jar where the manual expects sbe-all, which is the SBE tool and Agrona in one file. */
    private void provideSbeTool() throws IOException {
        final Manifest manifest = new Manifest();
        final Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, "uk.co.real_logic.sbe.SbeTool");
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> entry.matches(".*/(sbe-tool|agrona)-[^/]+\\.jar"))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(folder.resolve("sbe-all.jar")), manifest).close();
    }

    private String shell(final String commands) throws IOException, InterruptedException {
        final Path output = folder.resolve("shell.txt");
        final Process process = process(output, "sh", "-ec", commands).start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertThat(process.waitFor())
                .as("%s%n%s", commands, Files.readString(output))
                .isZero();
        return Files.readString(output);
    }

    private ProcessBuilder process(final Path output, final String... command) {
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        final Path jdk = Path.of(System.getProperty("java.home"), "bin");
        builder.environment().put("PATH", jdk + File.pathSeparator + System.getenv("PATH"));
        return builder;
    }
}
