package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cases of {@link PageApiTest} for the overview and the health. */
abstract class ApiOverviewCases extends ApiCases {
    @Test
    void shouldShowTheNodeAndItsAlertsOnlyDuringASession() throws Exception {
        exchange.fire(Map.of("NodeDown", "Node 2 is away"));
        final Operator ivy = Operator.enrol("ivy");

        await().untilAsserted(() -> assertThat(ivy.get("overview").toString()).contains("node-0", "Node 2 is away"));
        ivy.post("session/end", "{}");
        assertThat(ivy.send("GET", "overview", null).errorCode()).isEqualTo("LOG_IN");
    }

    @Test
    @Slow
    void shouldReportTheLossOfTheClusterInItsHealth(@TempDir final Path folder) throws IOException {
        try (PageExchange own = new PageExchange(folder, 1)) {
            final Supplier<String> status =
                    () -> Health.of("127.0.0.1:" + own.port()).summary().status();
            await().atMost(TIMEOUT).until(() -> status.get().equals("UP"));

            own.stopNode();

            await().atMost(TIMEOUT).until(() -> status.get().equals("DEGRADED"));
        }
    }
}
