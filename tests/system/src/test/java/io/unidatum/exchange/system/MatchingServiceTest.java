package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.ArchivingPostgres;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the example of {@code matching-service.md}: an exchange of nodes, a gateway and the ledger. The example of
 * {@code back-end.md} runs on it, and misses no trade although both the leader and the program die.
 */
@Slow
@RunsAlone
@Needs({Tool.PGBACKREST, Tool.POSTGRESQL, Tool.PYTHON})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MatchingServiceTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    @TempDir(factory = InMemory.class)
    private Path folder;

    @Test
    void shouldTradeAndBeHealthyAlone() throws IOException, InterruptedException, SQLException {
        final Map<String, String> settings = new HashMap<>(Launcher.QUICK_START);
        settings.putAll(MatchingService.settings());
        settings.put("AERON_FOLDER", folder.toString());
        final RunningExchange configured = new RunningExchange(Launcher.prepared(), folder.resolve("data"), settings);
        // The embedded server cannot be backed up, because it is newer than a distribution's tools.
        try (ArchivingPostgres postgres = new ArchivingPostgres(
                        Tool.POSTGRESQL.path().getParent(),
                        folder.resolve("server"),
                        configured.ports().postgres());
                RunningExchange exchange = configured) {
            postgres.create(Repository.file("deploy/pgbackrest/configure").toAbsolutePath(), "64MiB");
            postgres.attach(exchange);
            CustodianClient.enable(exchange);
            OwnAppExample.enable(exchange);
            exchange.start();
            MatchingService.assertOnlyItsPartsCount(exchange);
            final KeyHolder seller = funded(exchange, 2001, "DEC");
            final KeyHolder buyer = funded(exchange, 2002, "USD");
            assertThat(place(seller, "sell").text("status")).isEqualTo("new");

            final List<Long> stored = new ArrayList<>(tradeAcrossTheLeadersDeath(exchange));

            assertThat(place(buyer, "buy").text("status")).isEqualTo("filled");
            try (OwnAppExample restarted = new OwnAppExample(exchange, folder)) {
                // It also stores the trade that took place while it was down.
                restarted.trade(2);
                restarted.finish();
                stored.addAll(restarted.stored());
            }
            OwnAppExample.assertStoredOnce(exchange, stored);

            final JsonNode statement = await().atMost(TIMEOUT)
                    .until(() -> buyer.get("/api/v1/account/statement"), RestResponse::isOk)
                    .body();
            assertThat(statement.findValuesAsText("asset")).contains("DEC", "USD");
            assertThat(buyer.get("/api/v1/market/DEC-USD/ticker").errorCode()).isEqualTo("TICKERS_OFF");
            MatchingService.assertCommandsSucceed(exchange);
        }
    }

    /** Returns the trades that the example has stored before it is killed too. */
    private List<Long> tradeAcrossTheLeadersDeath(final RunningExchange exchange) throws IOException {
        try (OwnAppExample example = new OwnAppExample(exchange, folder)) {
            example.trade(1);
            final Kill kill =
                    new Kill(exchange, "leader", List.of(exchange.cluster().leader(TIMEOUT)));
            kill.begin();
            try {
                await().atMost(TIMEOUT)
                        .until(() -> exchange.health().path("status").asText().equals("degraded"));
                MatchingService.assertLeaderChangeIsListed(exchange);
                example.trade(2);
            } finally {
                kill.heal();
            }
            return example.stored();
        }
    }

    private static KeyHolder funded(final RunningExchange exchange, final long account, final String asset) {
        final KeyHolder holder = new KeyHolder(exchange, account);
        final String deposit = "{\"id\":\"wire-%d\",\"account\":\"%d\",\"asset\":\"%s\",\"amount\":\"1000\"}"
                .formatted(account, account, asset);
        final RestResponse credit = await().atMost(TIMEOUT)
                .until(
                        () -> CustodianClient.call(exchange, 0, "POST", "deposits", deposit),
                        each -> !each.isTransient());
        assertThat(credit.isOk()).as(credit.toString()).isTrue();
        await().atMost(TIMEOUT)
                .until(() -> holder.get("/api/v1/account/balance").isOk());
        return holder;
    }

    private static RestResponse place(final KeyHolder holder, final String side) {
        return holder.post("/api/v1/orders", Trader.limit("DEC/USD", side, "2", "100"));
    }
}
