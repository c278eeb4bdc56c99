package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.GatewayProcess;
import io.unidatum.exchange.apitests.fixtures.RandomTrading;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarts and pauses gateways at random during trading, snapshots and a ledger outage. Every account query must either
 * agree with the journal or fail with 503.
 */
@Slow
class RestartsUnderLoadTest {
    private static final long SEED = 14;
    private static final Duration READ_WAIT = Duration.ofMillis(300);
    /** The ledger is stopped during one of the restarts. */
    private static final int RESTARTS = 4;

    private static final int KILLS = 2;
    private static final int QUESTIONS = 40;
    private static final int STORED = 200;

    /** The length of a gateway pause. It is long enough for the gateway's view to be considered stale. */
    private static final int PAUSE_MS = 1_200;

    private static Exchange exchange;
    private static Books books;
    private static EdgeGateway steady;

    private final Random random = new Random(SEED);
    private final Truth truth = new Truth();
    private RandomTrading trading;

    @BeforeAll
    static void start() {
        exchange = Exchange.launch(1);
        books = new Books(exchange);
        steady = books.gateway();
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(steady, books, exchange);
    }

    @BeforeEach
    void trade() {
        trading = RandomTrading.begin(new RestClient(steady.restPort()), random.nextLong());
    }

    @AfterEach
    void rest() {
        trading.close();
    }

    @Test
    void shouldRespondCorrectlyOrReportUnavailability() {
        for (int i = 0; i < RESTARTS; i++) {
            trading.awaitOrders(10 + random.nextInt(40));
            final boolean isLedgerAway = i % 4 == 2;
            if (isLedgerAway) {
                books.stopLedger();
            }
            takeSnapshotPerhaps();
            try (EdgeGateway gateway = books.startGateway(READ_WAIT)) {
                final PrivateQuestions questions = questions(gateway.restPort(), gateway.webSocketPort());
                questions.ask(QUESTIONS);
                if (isLedgerAway) {
                    books.startLedger();
                    questions.ask(QUESTIONS);
                }
            }
        }
        trading.end();
        truth.tryAll(exchange.cluster());
    }

    @Test
    void shouldReturnNoStaleDataAfterACrashOrAPause(@TempDir final Path folder) throws Exception {
        try (GatewayProcess gateway = new GatewayProcess(exchange, books.postgresUrl(), READ_WAIT, folder)) {
            for (int i = 0; i < KILLS; i++) {
                trading.awaitOrders(10 + random.nextInt(40));
                takeSnapshotPerhaps();
                // A new JVM needs seconds of CPU to load its classes, and trading at full speed would starve it.
                trading.pace(Duration.ofMillis(50));
                gateway.start();
                trading.pace(Duration.ZERO);
                questions(gateway.restPort(), gateway.webSocketPort()).ask(QUESTIONS);
                gateway.suspend(Duration.ofMillis(PAUSE_MS + random.nextInt(PAUSE_MS)));
                questions(gateway.restPort(), gateway.webSocketPort()).ask(QUESTIONS);
                gateway.kill();
            }
        }
        trading.end();
        truth.tryAll(exchange.cluster());
    }

    /** A load balancer routes clients to a gateway as soon as it is healthy. */
    @Test
    void shouldBeHealthyOnlyOnceItKnowsAllBalances() {
        trading.awaitOrders(STORED);
        try (EdgeGateway gateway = books.startGateway(Duration.ofMillis(1))) {
            final RestClient rest = new RestClient(gateway.restPort());
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> rest.get("/health").status() == 200);

            assertThat(rest.get("/api/v1/account/balance").status()).isEqualTo(200);
        }
    }

    private void takeSnapshotPerhaps() {
        if (random.nextInt(4) > 0) {
            exchange.cluster().takeSnapshot();
            trading.awaitOrders(random.nextInt(20));
        }
    }

    private PrivateQuestions questions(final int restPort, final int webSocketPort) {
        return new PrivateQuestions(restPort, webSocketPort, trading, truth, random);
    }
}
