package io.unidatum.exchange.client.binary;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The fixture of tests that run a client against two scripted gateways. */
abstract class ScriptedFixture {
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);

    final Heard heard = new Heard();
    ScriptedGateway first;
    ScriptedGateway second;
    BinaryClient client;

    @BeforeEach
    void openGateways() throws IOException {
        first = new ScriptedGateway();
        second = new ScriptedGateway();
    }

    @AfterEach
    void closeAll() {
        client.abandon();
        CloseHelper.closeAll(first, second);
    }

    /** Launches a client whose own timeouts do not expire within a test. */
    void launch(final BinaryClientContext ctx) {
        client = BinaryClient.launch(ctx.gateways(List.of(first.address(), second.address()))
                .heartbeatIntervalMs(60_000)
                .connectTimeoutMs(30_000)
                .backOff(1, TimeUnit.MILLISECONDS.toNanos(1))
                .stalePatienceNs(TimeUnit.MILLISECONDS.toNanos(100))
                .eventListener(heard));
    }

    /** Launches a client, and returns its session with the first gateway. */
    ScriptedGateway.Session logOn(final BinaryClientContext ctx) throws IOException, InterruptedException {
        launch(ctx);
        final ScriptedGateway.Session session = first.logOn();
        client.awaitLoggedOn(TIMEOUT_NS, TimeUnit.NANOSECONDS);
        return session;
    }
}
