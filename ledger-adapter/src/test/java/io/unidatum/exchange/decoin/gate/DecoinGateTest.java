package io.unidatum.exchange.decoin.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.decoin.CrashPoints;
import io.unidatum.exchange.decoin.CrashPoints.GateStep;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.GateAccess;
import io.unidatum.exchange.decoin.node.PostOutcome;
import io.unidatum.exchange.decoin.node.PostOutcome.Kind;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Rebinding;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.ThreadErrors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gate over HTTP, in front of a development node. */
class DecoinGateTest {
    private static final String SECRET = "a secret for this test alone";
    private static final String ADDRESS = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    @TempDir
    private Path folder;

    private final int nodePort = FreePorts.basePort(1);
    private final int gatePort = FreePorts.basePort(1);
    private final AtomicLong nowMs = new AtomicLong(1_800_000_000_000L);
    private CrashPoints<GateStep> crashPoints = CrashPoints.none();
    private int maxIds = 100;
    private DecoinDevnet node;
    private DecoinGate gate;
    private long nonce;

    @BeforeEach
    void start() throws IOException {
        node = launchNode();
        gate = launch();
    }

    @AfterEach
    void stop() {
        gate.close();
        node.close();
    }

    @Test
    void shouldLetTheNewestTermPostAndNoOther() throws IOException {
        try (DecoinNodeClient old = adapter(SECRET, 7);
                DecoinNodeClient next = adapter(SECRET, 8)) {
            assertThat(old.announce(7).join()).isEmpty();
            assertThat(post(old, transfer()).kind()).isEqualTo(Kind.ACCEPTED);
            assertThat(next.announce(8).join()).isEmpty();

            final Transfer late = transfer();
            assertThat(post(old, late).kind()).isEqualTo(Kind.NOT_SENT);
            assertThat(old.greatestToken()).isEqualTo(8);
            assertThat(old.announce(7).join()).contains("TOKEN_SUPERSEDED");
            restart();
            assertThat(post(old, late).kind())
                    .as("also after the gate's restart")
                    .isEqualTo(Kind.NOT_SENT);
            assertThat(old.transaction(late.id()).join()).isEmpty();

            assertThat(post(next, late).kind()).isEqualTo(Kind.ACCEPTED);
            assertThat(gate.health().token()).isEqualTo(8);
            await().atMost(DEADLINE).until(() -> gate.health().status() == HealthStatus.UP);
        }
    }

    @Test
    @Slow
    void shouldNoticeWithoutAnyTransferThatOnlyAProxyResponds() throws IOException {
        await().atMost(DEADLINE).until(() -> gate.health().status() == HealthStatus.UP);
        node.close();
        final AtomicLong requests = new AtomicLong();
        final HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", nodePort), 0);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(502, -1);
                requests.incrementAndGet();
            }
        });
        proxy.start();
        try {
            await().atMost(DEADLINE).until(() -> requests.get() >= 2);
            assertThat(gate.health().status()).isEqualTo(HealthStatus.DEGRADED);
        } finally {
            proxy.stop(0);
        }
        node = launchNode();
        await().atMost(DEADLINE).until(() -> gate.health().status() == HealthStatus.UP);
    }

    @Test
    void shouldAcceptANewTermOnlyWhenNoPostOfThePreviousOneIsInFlight() throws IOException {
        try (DecoinNodeClient old = adapter(SECRET, 1);
                DecoinNodeClient next = adapter(SECRET, 2)) {
            node.faults().responseDelayMs(300);
            final Transfer slow = transfer();
            final CompletableFuture<PostOutcome> posted = old.post(slow.unsignedBody(), slow.id());
            await().atMost(DEADLINE).until(() -> Files.readString(file()).contains("P " + slow.id()));
            next.announce(2).join();

            node.faults().clear();
            assertThat(next.transaction(slow.id()).join()).isPresent();
            assertThat(posted.join().kind()).isEqualTo(Kind.ACCEPTED);
        }
    }

    @Test
    @Slow
    void shouldPostATransferOnceAtWhicheverStepItIsKilled() throws IOException {
        ThreadErrors.expect(SuddenDeath.class);
        for (final GateStep deadly : GateStep.values()) {
            crashPoints = step -> {
                if (step == deadly) {
                    throw new SuddenDeath();
                }
            };
            restart();
            final Transfer transfer = transfer();
            try (DecoinNodeClient adapter = adapter(SECRET, 1)) {
                node.faults().mining(false);
                assertThat(post(adapter, transfer).kind()).as("%s", deadly).isEqualTo(Kind.IN_DOUBT);
                crashPoints = CrashPoints.none();
                restart();

                final boolean arrived = deadly.compareTo(GateStep.RECORDED) > 0;
                final boolean recorded = deadly.compareTo(GateStep.BEFORE_RECORD) > 0;
                assertThat(post(adapter, transfer).kind())
                        .as("%s: while it is pending, or may be on its way", deadly)
                        .isEqualTo(arrived || !recorded ? Kind.ACCEPTED : Kind.IN_DOUBT);
                nowMs.addAndGet(10_000);
                assertThat(post(adapter, transfer).kind()).as("%s", deadly).isEqualTo(Kind.ACCEPTED);
                node.faults().clear();
                await().atMost(DEADLINE).until(() -> adapter.transaction(transfer.id())
                        .join()
                        .map(found -> found.confirmed())
                        .orElse(false));
            }
        }
    }

    @Test
    void shouldResolveAPostThatTheNodeDidNotAnswer() throws IOException {
        try (DecoinNodeClient adapter = adapter(SECRET, 1)) {
            final Transfer lost = transfer();
            node.faults().post(Fault.LOSE_ANSWER);
            assertThat(post(adapter, lost).kind()).isEqualTo(Kind.IN_DOUBT);
            node.faults().clear();
            assertThat(post(adapter, lost).kind()).isEqualTo(Kind.ACCEPTED);

            final Transfer refused = transfer();
            node.faults().post(Fault.REFUSE);
            assertThat(post(adapter, refused).kind()).isEqualTo(Kind.REFUSED);
            node.faults().clear();
            assertThat(post(adapter, refused).kind())
                    .as("the first outcome stands")
                    .isEqualTo(Kind.REFUSED);

            final Transfer later = transfer();
            node.close();
            assertThat(post(adapter, later).kind()).isEqualTo(Kind.NOT_SENT);
            node = launchNode();
            assertThat(post(adapter, later).kind()).isEqualTo(Kind.ACCEPTED);
        }
    }

    @Test
    void shouldRefuseWrongSecretsAndTransfersWithAWrongId() throws IOException {
        final Transfer transfer = transfer();
        try (DecoinNodeClient stranger = adapter("another secret than the gate's", 9);
                DecoinNodeClient nobody = adapter("", 9);
                DecoinNodeClient adapter = adapter(SECRET, 1)) {
            assertThat(post(stranger, transfer).kind()).isEqualTo(Kind.NOT_SENT);
            assertThat(post(nobody, transfer).detail()).contains("NOT_AUTHENTICATED");
            assertThat(stranger.announce(9).join()).contains("NOT_AUTHENTICATED");
            assertThat(gate.health().toMap()).containsEntry("token", 0L);

            assertThat(adapter.post(transfer.unsignedBody(), transfer().id())
                            .join()
                            .detail())
                    .contains("BAD_REQUEST");
            assertThat(adapter.post("{\"amount\": 1.5}", transfer.id()).join().detail())
                    .contains("BAD_REQUEST");
            assertThat(adapter.transaction(transfer.id()).join()).isEmpty();
            try (DecoinNodeClient throughTheGate =
                    new DecoinNodeClient(URI.create("http://127.0.0.1:" + gate.port()), TIMEOUT)) {
                assertThat(throughTheGate.height().join()).isNotNegative();
                assertThat(throughTheGate.transaction(transfer.id()).join()).isEmpty();
            }
        }
    }

    @Test
    void shouldRememberTheNewestIdsAndAskTheNodeForOlderOnes() throws IOException {
        maxIds = 2;
        restart();
        try (DecoinNodeClient adapter = adapter(SECRET, 1)) {
            final Transfer first = transfer();
            assertThat(post(adapter, first).kind()).isEqualTo(Kind.ACCEPTED);
            for (int i = 0; i < 20; i++) {
                nowMs.addAndGet(61_000);
                assertThat(post(adapter, transfer()).kind()).isEqualTo(Kind.ACCEPTED);
            }
            assertThat(gate.health().toMap()).containsEntry("ids", 2);
            assertThat(Files.readAllLines(file())).hasSizeLessThan(12);

            node.faults().mining(false);
            final long posts = (long) gate.health().toMap().get("posts");
            assertThat(post(adapter, first).kind()).isEqualTo(Kind.ACCEPTED);
            assertThat(gate.health().toMap()).as("it was not posted again").containsEntry("posts", posts);
        }
    }

    @Test
    void shouldDropHalfALineAndRefuseADamagedFile() throws IOException {
        try (DecoinNodeClient adapter = adapter(SECRET, 5)) {
            assertThat(post(adapter, transfer()).kind()).isEqualTo(Kind.ACCEPTED);
        }
        gate.close();
        Files.writeString(file(), "T 99", StandardOpenOption.APPEND);
        gate = launch();
        assertThat(gate.health().toMap()).containsEntry("token", 5L).containsEntry("ids", 1);
        assertThatThrownBy(this::launch).isInstanceOf(IOException.class).hasMessageContaining("another gate");

        gate.close();
        Files.writeString(file(), "nonsense\nT 99\n", StandardOpenOption.APPEND);
        assertThatThrownBy(this::launch).isInstanceOf(IOException.class).hasMessageContaining("damaged");
        Files.delete(file());
        gate = launch();
    }

    @Test
    void shouldNotRememberAProxysRateLimitAsARefusal() throws IOException {
        node.close();
        final HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", nodePort), 0);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(429, -1);
            }
        });
        proxy.start();
        final Transfer transfer = transfer();
        try (DecoinNodeClient adapter = adapter(SECRET, 1)) {
            try {
                assertThat(post(adapter, transfer).kind()).isEqualTo(Kind.IN_DOUBT);
            } finally {
                proxy.stop(0);
            }
            node = launchNode();
            nowMs.addAndGet(60_000);
            restart();
            assertThat(post(adapter, transfer).kind()).isEqualTo(Kind.ACCEPTED);
        }
    }

    private DecoinDevnet launchNode() throws IOException {
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.port = nodePort;
        ctx.blockIntervalMs = 20;
        ctx.raisedStake = true;
        return Rebinding.whenPortIsFree(() -> DecoinDevnet.launch(ctx));
    }

    private DecoinGate launch() throws IOException {
        final GateContext ctx = new GateContext();
        ctx.nodeUrl = URI.create(node.url());
        ctx.port = gatePort;
        ctx.statusPort = 0;
        ctx.file = file();
        ctx.secret = SECRET;
        ctx.maxIds = maxIds;
        ctx.timeoutMs = 5_000;
        ctx.clock = nowMs::get;
        ctx.crashPoints = step -> crashPoints.at(step);
        return Rebinding.whenPortIsFree(() -> DecoinGate.launch(ctx));
    }

    private void restart() throws IOException {
        gate.close();
        gate = launch();
    }

    private Path file() {
        return folder.resolve("posted");
    }

    private DecoinNodeClient adapter(final String secret, final long token) {
        final DecoinNodeClient client = new DecoinNodeClient(
                URI.create(node.url()),
                TIMEOUT,
                () -> {},
                new GateAccess(URI.create("http://127.0.0.1:" + gate.port()), secret));
        client.token(token);
        return client;
    }

    private static PostOutcome post(final DecoinNodeClient client, final Transfer transfer) {
        return client.post(transfer.unsignedBody(), transfer.id()).join();
    }

    private Transfer transfer() {
        return new Transfer(
                Transfer.SYSTEM, ADDRESS, 5, new TreeMap<>(Map.of("fee", 0L)), nonce++, 1_700_000_000L + nonce);
    }

    /** Simulates a kill of the process that is serving the request. */
    private static final class SuddenDeath extends Error {
        private static final long serialVersionUID = 1L;

        SuddenDeath() {
            super("a test's", null, false, false);
        }
    }
}
