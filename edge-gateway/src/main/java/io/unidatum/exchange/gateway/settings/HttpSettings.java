package io.unidatum.exchange.gateway.settings;

import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/**
 * Settings of a REST or WebSocket server.
 *
 * @param port the port to bind, or 0 for an ephemeral port.
 * @param origins the allowed CORS origins.
 * @param simulatedTraders whether clients are told that the markets are simulated.
 */
public record HttpSettings(
        String host,
        int port,
        GatewayLimits limits,
        List<String> origins,
        TlsFiles tls,
        String version,
        boolean simulatedTraders) {
    /** Returns the address for servers that share the port. With a plain port 0, each would bind its own. */
    public SocketAddress sharedAddress() {
        return port == 0 ? SocketAddress.sharedRandomPort(1, host) : SocketAddress.inetSocketAddress(port, host);
    }

    /** Returns the options common to the REST and WebSocket servers, without TLS. */
    public HttpServerOptions serverOptions() {
        return new HttpServerOptions()
                .setHost(host)
                .setPort(port)
                .setMaxHeaderSize(8192)
                .setMaxWebSocketFrameSize(limits.maxWebSocketFrameBytes)
                .setMaxWebSocketMessageSize(limits.maxWebSocketFrameBytes)
                .setTcpNoDelay(true)
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false);
    }
}
