package io.unidatum.exchange.apitests.cancels;

import io.unidatum.exchange.apitests.cancels.TimedClient.Cancel;
import io.unidatum.exchange.apitests.cancels.TimedClient.Market;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import java.io.IOException;

/** A protocol, with the windows that its requests can have. */
enum TimedRoute {
    REST(10_000, 10_000),
    WEB_SOCKET(10_000, 10_000),
    SPOT_REST(1, 20_000),
    SPOT_WEB_SOCKET(1, 20_000),
    FIX(15_000, 15_000),
    BINARY(1, 28_000);

    final long minWindowMs;
    final long maxWindowMs;

    TimedRoute(final long minWindowMs, final long maxWindowMs) {
        this.minWindowMs = minWindowMs;
        this.maxWindowMs = maxWindowMs;
    }

    boolean offers(final Cancel cancel) {
        return cancel != Cancel.EMPTY_QUOTE || this == REST || this == WEB_SOCKET || this == BINARY;
    }

    TimedClient connect(final EdgeGateway gateway, final Market market, final long account, final long apiKey)
            throws IOException {
        return switch (this) {
            case REST, SPOT_REST -> new TimedHttpClient(gateway.restPort(), this == SPOT_REST, market, apiKey);
            case WEB_SOCKET, SPOT_WEB_SOCKET ->
                new TimedWebSocketClient(gateway.webSocketPort(), this == SPOT_WEB_SOCKET, market, account, apiKey);
            case FIX -> new TimedFixClient(gateway.fixPort(FixPurpose.ORDERS), market, account);
            case BINARY -> new TimedBinaryClient(gateway.binaryPort(), market, account);
        };
    }
}
