package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import quickfix.Message;

/** Tests FIX sessions when a component that they depend on fails. */
class FixFaultsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(52);

    private static final AtomicLong SKIPPED_NS = new AtomicLong();

    private static CutLine line;
    private static EdgeGateway gateway;
    private static RestClient rest;

    @BeforeAll
    static void start() throws Exception {
        line = CutLine.toDatabase(SANDBOX.books().postgresUrl());
        gateway = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.neighbours.postgresUrl = line.reroute(ctx.neighbours.postgresUrl);
            ctx.nanoClock = () -> System.nanoTime() + SKIPPED_NS.get();
            ctx.fix.port = 0;
        });
        rest = SANDBOX.rest(gateway);
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), SANDBOX.firstAccount());
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(gateway, line);
    }

    @Test
    void shouldSayWhyWhilePostgresIsAwayAndGoOnAfterwards() {
        line.mend();
        try (FixTrader trader = new FixTrader("STORE", 52008, null, gateway.fixPort(FixPurpose.ORDERS))) {
            trader.awaitLogon();
            trader.send("D", "11=s1|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("s1", '0');

            line.cut();
            trader.send("D", "11=s2|55=DEC52USD|54=1|40=2|38=1|44=30");
            assertThat(rest.as(52009).order("buy", "1", "30").status()).isEqualTo(201);
            await().until(() -> {
                // The gateway gives up ten seconds after the first write that fails.
                SKIPPED_NS.addAndGet(Duration.ofSeconds(10).toNanos());
                return trader.farewells.stream()
                        .anyMatch(farewell -> FixTrader.text(farewell, 58).contains("cannot store"));
            });

            line.mend();
            trader.awaitLogon();
            trader.report("s2", '0');
            trader.send("D", "11=s3|55=DEC52USD|54=1|40=2|38=1|44=30");
            trader.report("s3", '0');
            final List<String> ids = trader.received.stream()
                    .map(message -> FixTrader.text(message, 17))
                    .toList();
            assertThat(ids).doesNotHaveDuplicates().hasSize(3);
        }
    }

    @Test
    void shouldCancelOrdersOfALostConnectionIfAsked() {
        final List<String> choices = List.of("25101=Y", "25102=500");
        final FixTrader trader = new FixTrader("CAUTIOUS", 52010, null, choices, gateway.fixPort(FixPurpose.ORDERS));
        trader.awaitLogon();
        trader.send("D", "11=w1|55=DEC52USD|54=1|40=2|38=1|44=30");
        final Message placed = trader.report("w1", '0');
        assertThat(status(placed)).isEqualTo("new");
        trader.close();
        await().until(() -> status(placed).equals("cancelled"));

        final FixTrader other = new FixTrader("CAREFREE", 52010, null, gateway.fixPort(FixPurpose.ORDERS));
        other.awaitLogon();
        other.send("D", "11=w2|55=DEC52USD|54=1|40=2|38=1|44=30");
        final Message kept = other.report("w2", '0');
        other.close();
        assertThat(status(kept)).isEqualTo("new");
    }

    @Test
    void shouldServeEverythingElseWhereOlderSettingsGiveTwoGatewaysTheSamePorts() {
        final int taken = gateway.fixPort(FixPurpose.ORDERS);
        try (EdgeGateway second = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.fix.port = taken;
        })) {
            assertThat(second.fixPort(FixPurpose.ORDERS)).isEqualTo(-1);
            final RestClient client = SANDBOX.rest(second);
            assertThat(client.as(52011).order("buy", "1", "30").status()).isEqualTo(201);
        }
    }

    private static String status(final Message report) {
        return rest.as(52010)
                .get("/api/v1/orders/" + FixTrader.text(report, 37))
                .text("status");
    }
}
