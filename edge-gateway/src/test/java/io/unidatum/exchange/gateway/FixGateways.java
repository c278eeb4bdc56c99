package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;

/** Starts gateways with plaintext FIX ports. */
public final class FixGateways {
    private FixGateways() {}

    public static EdgeGateway start(final Sandbox sandbox) {
        final EdgeGateway gateway = sandbox.gateway(ctx -> {
            sandbox.books().configure(ctx);
            ctx.fix.port = 0;
        });
        awaitLogons(gateway.fixPort(FixPurpose.ORDERS), sandbox.firstAccount());
        return gateway;
    }

    /** Waits until a port accepts log-ons. A gateway reports ready before it has created its session tables. */
    public static void awaitLogons(final int port, final long testAccount) {
        await().untilAsserted(() -> {
            try (RawFixClient client = new RawFixClient(port, "PROBE")) {
                assertThat(client.logOn(testAccount)).contains("|35=A|");
            }
        });
    }
}
