package io.unidatum.exchange.apitests.retries;

import io.unidatum.exchange.apitests.retries.RetryClient.Attempt;
import io.unidatum.exchange.apitests.retries.RetryClient.Response;
import io.unidatum.exchange.apitests.retries.RetryClient.Trader;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import io.unidatum.exchange.apitests.retries.RetryExchange.Protocol;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import java.io.IOException;
import java.util.function.Supplier;

/** A protocol, and the way in which its client authenticates and states its time. */
enum LateRoute {
    REST(Protocol.REST),
    REST_UNSIGNED(Protocol.REST),
    REST_NO_TIME(Protocol.REST),
    WS(Protocol.WS),
    WS_NO_TIME(Protocol.WS),
    /** The auth message is delayed together with the request. */
    WS_LATE_AUTH(Protocol.WS),
    SPOT_REST(Protocol.SPOT),
    SPOT_SIGNED(Protocol.SPOT_WS),
    SPOT_SESSION(Protocol.SPOT_WS),
    SPOT_SESSION_NO_TIME(Protocol.SPOT_WS),
    SPOT_LATE_LOGON(Protocol.SPOT_WS),
    FIX(Protocol.FIX),
    BINARY(Protocol.BINARY);

    final Protocol protocol;

    LateRoute(final Protocol protocol) {
        this.protocol = protocol;
    }

    int portOf(final EdgeGateway gateway) {
        return switch (protocol) {
            case REST, SPOT -> gateway.restPort();
            case WS, SPOT_WS -> gateway.webSocketPort();
            case FIX -> gateway.fixPort(FixPurpose.ORDERS);
            case BINARY -> gateway.binaryPort();
        };
    }

    LateClient connect(final int port, final Trader trader) throws IOException {
        return switch (protocol) {
            case REST, SPOT -> new LateHttpClient(this, port, trader.account());
            case WS, SPOT_WS -> new LateWebSocketClient(this, port, trader.account());
            // A session of its own for each port, so that the retry does not end that of the original.
            case FIX -> new Session(new FixRetryClient(port, "LATE" + port + "-" + trader.account(), trader.account()));
            case BINARY -> new Session(new BinaryRetryClient(port, trader));
        };
    }

    private static final class Session implements LateClient {
        private final RetryClient client;
        private Supplier<Response> response;

        Session(final RetryClient client) {
            this.client = client;
        }

        @Override
        public void send(final Write write) {
            // A FIX session is also told of the retry's execution, which must not pass for this request's response.
            response = client.send(write, Attempt.REUSE);
        }

        @Override
        public void retry() {
            response = client.send(Write.FILLED_ORDER, Attempt.FIRST);
        }

        @Override
        public void validUntil(final long clusterMs) {
            if (client instanceof BinaryRetryClient binary) {
                binary.validUntil(clusterMs);
            }
        }

        @Override
        public String response() {
            return response.get().text();
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }
}
