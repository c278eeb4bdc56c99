package io.unidatum.exchange.custody.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.custody.Custody;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.Watchdog;
import io.unidatum.exchange.runtime.settings.UrlList;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.StallingServer;
import io.unidatum.exchange.testing.StallingServer.Mode;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
@Slow
class StuckWorkerTest {
    private static final Duration TIMEOUT = Duration.ofMillis(150);

    @ParameterizedTest
    @EnumSource(names = {"HEADERS_ONLY", "DRIPS_BODY"})
    void shouldNotWaitForeverForTheVault(final Mode mode) throws IOException {
        try (StallingServer server = new StallingServer(mode)) {
            final VaultClient vault = new VaultClient(UrlList.of(server.url()), "secret", TIMEOUT);

            assertThatThrownBy(() -> vault.call("payments", Map.of(), String.class))
                    .hasMessageContaining("timed out")
                    .isInstanceOfSatisfying(NodeException.class, failure -> assertThat(failure.isDefinite())
                            .isFalse());
        }
    }

    @Test
    void shouldReportBlockedWorkersUntilTheyContinue() throws Exception {
        final AtomicLong nowNs = new AtomicLong();
        final Gate gate = new Gate();
        final CustodyContext context = new CustodyContext();
        try (StallingServer node = new StallingServer(Mode.SILENT)) {
            context.networks = List.of(TestNetwork.settings(List.of(node.url()), ""));
            try (Custody custody = new Custody(context, nowNs::get);
                    Metrics metrics = new Metrics("test")) {
                custody.measure(metrics);
                custody.cluster(blocking(CommandGateway.class, gate, new IllegalStateException("no leader")));
                custody.start(blocking(DataSource.class, gate, new SQLException("no connection")));
                await().until(() -> gate.blocked().containsAll(List.of("network-ethereum", "withdrawal-checks")));
                assertThat(stuckWorkers(metrics)).isEmpty();

                nowNs.addAndGet(Watchdog.DEFAULT_LIMIT.plusSeconds(1).toNanos());
                assertThat(custody.health().toMap()).containsEntry("status", "DOWN");
                assertThat(custody.health().toMap().get("ethereum").toString())
                        .contains("network-ethereum has made no progress for 121 s");
                assertThat(stuckWorkers(metrics)).contains("network-ethereum", "withdrawal-checks");

                gate.release(Integer.MAX_VALUE);
                await().until(() -> stuckWorkers(metrics).isEmpty());
                assertThat(custody.health().toMap()).doesNotContainKey("stuck");
            }
        }
    }

    private static List<String> stuckWorkers(final Metrics metrics) {
        return Pattern.compile("exchange_worker_stuck\\{.*worker=\"(.*)\"} 1")
                .matcher(metrics.scrape())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Returns a stub whose methods block until the semaphore is released, and then throw the given exception. */
    private static <T> T blocking(final Class<T> type, final Semaphore gate, final Exception failure) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    gate.acquire();
                    throw failure;
                }));
    }

    private static final class Gate extends Semaphore {
        private static final long serialVersionUID = 1L;

        Gate() {
            super(0);
        }

        List<String> blocked() {
            return getQueuedThreads().stream().map(Thread::getName).toList();
        }
    }
}
