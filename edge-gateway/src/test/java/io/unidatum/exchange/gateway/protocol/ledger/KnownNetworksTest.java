package io.unidatum.exchange.gateway.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.AssetNetworks.Target;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class KnownNetworksTest {
    private static final String ADDRESS = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    @Test
    void shouldMakeAllCallersWaitForTheFirstResponse() throws IOException {
        final CountDownLatch release = new CountDownLatch(1);
        final Vertx vertx = Vertx.vertx();
        try (StatusServer ledger = StatusServer.launch("127.0.0.1", 0, "ledger", () -> Diagnosis.UP)) {
            ledger.serve("/internal/networks", request -> {
                release.await();
                return JsonResponse.ok(
                        Map.of("networks", List.of(Map.of("asset", "ETH", "network", "main", "chain", "eip155:1"))));
            });
            final KnownNetworks networks = KnownNetworks.follow(
                    vertx,
                    new LedgerClient(vertx, List.of("http://127.0.0.1:" + ledger.port()), Duration.ofSeconds(30)));
            final List<CompletableFuture<AssetNetworks>> callers = List.of(networks.get(), networks.get());
            assertThat(networks.now().target("ETH", ADDRESS + "on1")).isEqualTo(new Target(ADDRESS, "eip155:1"));

            release.countDown();

            assertThat(callers)
                    .extracting(caller -> caller.join().target("ETH", ADDRESS + "on1"))
                    .containsOnly(new Target(ADDRESS, "main"));
            assertThat(networks.now().target("ETH", ADDRESS).transaction("ab")).isEqualTo("0xab");
        } finally {
            vertx.close();
        }
    }
}
