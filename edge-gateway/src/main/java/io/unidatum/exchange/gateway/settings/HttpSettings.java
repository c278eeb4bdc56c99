package io.unidatum.exchange.gateway.settings;

import io.vertx.core.http.HttpServerOptions;
import java.util.List;

/**
 * How REST or WebSocket is served.
 *
 * @param port to bind, 0 for any.
 * @param origins of pages that may call from a browser.
 */
public record HttpSettings(
        String host, int port, GatewayLimits limits, List<String> origins, TlsFiles tls, String version) {
    /** What both servers have in common. */
    public HttpServerOptions serverOptions() {
        return tls.applyTo(new HttpServerOptions()
                .setHost(host)
                .setPort(port)
                .setMaxHeaderSize(8192)
                .setTcpNoDelay(true)
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false));
    }
}
