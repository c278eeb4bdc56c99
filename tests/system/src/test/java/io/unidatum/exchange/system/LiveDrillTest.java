package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.testing.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the production distribution's live drill against the shared exchange. */
@Slow
@UsesSharedExchange
class LiveDrillTest {
    private static final Path PAGE = Path.of("../../docs/operators/live-drill.md");
    private static final Path PRODUCTION = Path.of("../../apps/launcher/target/exchange/bin");
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String SYMBOL = "USD/BTC";
    private static final int MARKET = 58;
    private static final long CUSTOMER = 1027;
    private static final String FAULT_IS_DUE = "CAUSE THE FAULT NOW";

    private static RunningExchange exchange;

    @TempDir
    private Path folder;

    private Process process;

    @BeforeAll
    static void createMarket(final RunningExchange shared) {
        exchange = shared;
        SharedExchange.createMarket(exchange, MARKET, SYMBOL, "DEC/USD");
    }

    @AfterEach
    void restore() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        exchange.trader(CUSTOMER).cancelAllAsync().join();
        exchange.cluster().awaitWhole(TIMEOUT);
        await("the exchange is healthy").atMost(TIMEOUT).until(exchange::isHealthy);
        awaitBid(false);
    }

    @Test
    void shouldPassTheManualsExampleAcrossTheLeadersDeath() throws Exception {
        place("buy", "100");
        awaitBid(true);
        final Map<String, Long> pids = exchange.processes().all();
        final String example = Pattern.compile("(?s)```bash\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());

        start(example.replace("http://localhost:8000", exchange.restUrl(0))
                .replace("DEC/USD", SYMBOL)
                .replace(" USD ", " BTC "));

        assertExit(0);
        // The leader may have changed while the drill was starting.
        final Matcher victim = Pattern.compile("The leader is node (\\d)").matcher(output());
        assertThat(victim.find()).as(output()).isTrue();
        final String leader = "node-" + victim.group(1);
        assertThat(exchange.processes().isRestarted(leader, pids.get(leader))).isTrue();
        assertThat(output()).contains("FIGURE drill.live.lost 0 ", "FIGURE drill.live.doubled 0 ");
        assertThat(report())
                .contains("<h1>Drill live: nothing is wrong</h1>", leader.replace('-', ' ') + " does not answer")
                .containsPattern("Build</th><td>[^<]*node 2: \\d[^<]*drill: exchange \\d")
                .containsPattern("Leaders</th><td>term \\d+: node \\d[^<]*\nterm \\d+: node \\d")
                .containsPattern("Longest gap in service</th><td>\\d+ ms")
                .containsPattern("ok +the event journal has every acknowledged probe.* \\([1-9]")
                .containsPattern("ok +the ledger has every acknowledged probe.* \\([1-9]")
                .containsPattern("ok +all nodes have the same state hash")
                .containsPattern("ok +the state machine, the ledger and the chains reconcile")
                .doesNotContain(ApiKey.parse(Files.readString(folder.resolve("drill.key")))
                        .secret());
    }

    @Test
    void shouldStopAndFailWhenAProbeTrades() throws Exception {
        startByHand(9001, "0.01");

        place("sell", "0.01");

        assertExit(1);
        assertThat(report())
                .contains("PROBING HAS STOPPED", "FAILED  no probe has traded", "ok      no probe is left open")
                .contains("Longest gap in service</th><td>unknown", "Lost</th><td>0");
    }

    @Test
    void shouldReportOnlyUnknownFiguresWhenItIsInterrupted() throws Exception {
        // The price is far below the last one that another test can have left.
        startByHand(9002, "0.0001");

        process.destroy();

        assertExit(3);
        assertThat(output()).contains("FIGURE drill.live.lost unknown", "FIGURE drill.live.longest_gap_ms unknown");
        assertThat(report())
                .contains("<h1>Drill live: UNKNOWN", "Lost</th><td>unknown", "UNKNOWN all nodes have the same")
                .doesNotContain("ok      the ");
    }

    @Test
    void shouldRefuseWhatIsNotSafe() throws Exception {
        createKey(CUSTOMER);
        place("buy", "100");
        awaitBid(true);
        assertThat(refusal()).contains("account " + CUSTOMER + " has 1 open order");
        exchange.trader(CUSTOMER).cancelAllAsync().join();
        awaitBid(false);
        assertThat(refusal("--price", "0.0001")).contains("which was no probe");

        SharedExchange.admin(exchange, "create-account", "9003");
        createKey(9003);
        assertThat(refusal()).contains(SYMBOL + " has no bids");
        assertThat(refusal("--price", "0.0001")).containsPattern("account 9003 needs [0-9.]+ BTC");
        assertThat(folder.resolve("drill.html")).doesNotExist();
    }

    /** Starts a drill in the empty market, and waits until it asks for the fault. */
    private void startByHand(final long account, final String price) throws IOException {
        final String id = Long.toString(account);
        SharedExchange.admin(exchange, "create-account", id);
        SharedExchange.admin(exchange, "deposit", id, "BTC", "1", "--id", "drill-" + id);
        createKey(account);
        start("exec exchange " + String.join(" ", arguments("--price", price, "--duration", "10m")));
        await().atMost(TIMEOUT).until(() -> output().contains(FAULT_IS_DUE) || !process.isAlive());
        assertThat(output()).contains(FAULT_IS_DUE);
    }

    private void createKey(final long account) throws IOException {
        final String printed = SharedExchange.admin(exchange, "api-key", Long.toString(account));
        Files.writeString(folder.resolve("drill.key"), printed);
        final RestDriver rest = new RestDriver(
                exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT);
        final ApiKey key = ApiKey.parse(printed);
        final byte[] secret = HexFormat.of().parseHex(key.secret());
        final RestRequest request = RestRequest.of("GET", "/api/v1/account/balance", null);
        await("the gateway knows the key").atMost(TIMEOUT).until(() -> rest.call(
                        request.signed(key.id(), secret, Long.toString(System.currentTimeMillis())))
                .isOk());
    }

    private String[] arguments(final String... more) {
        final Stream<String> common = Stream.of(
                "drill",
                "live",
                "--url=" + exchange.restUrl(0),
                "--market=" + SYMBOL,
                "--key-file=" + folder.resolve("drill.key"),
                "--report=" + folder.resolve("drill.html"));
        return Stream.concat(common, Stream.of(more)).toArray(String[]::new);
    }

    private String refusal(final String... more) {
        return InProcessCommand.run(SharedExchange.settings(exchange), 2, arguments(more));
    }

    private void start(final String script) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().putAll(Launcher.QUICK_START);
        builder.environment().put("DATA_DIR", exchange.dataFolder().toString());
        builder.environment().put("PATH", PRODUCTION.toRealPath() + File.pathSeparator + System.getenv("PATH"));
        process = builder.start();
    }

    private void assertExit(final int exitCode) throws IOException, InterruptedException {
        final boolean hasEnded = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(hasEnded).as(output()).isTrue();
        assertThat(process.exitValue()).as(output()).isEqualTo(exitCode);
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }

    private String report() throws IOException {
        return Files.readString(folder.resolve("drill.html"));
    }

    private static void place(final String side, final String price) {
        final ObjectNode order = Trader.limit(SYMBOL, side, "10", price);
        final RestResponse response = exchange.trader(CUSTOMER)
                .post("/api/v1/orders", order, UUID.randomUUID().toString());
        assertThat(response.isOk()).as(response.toString()).isTrue();
    }

    private static void awaitBid(final boolean exists) {
        await("the order book is current").atMost(TIMEOUT).until(() -> {
            final JsonNode book = exchange.trader(CUSTOMER)
                    .get("/api/v1/market/USD-BTC/orderbook")
                    .body();
            return book.has("bids")
                    && !book.path("stale").asBoolean()
                    && book.get("bids").isEmpty() != exists;
        });
    }
}
