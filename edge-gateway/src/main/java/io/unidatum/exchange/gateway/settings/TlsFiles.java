package io.unidatum.exchange.gateway.settings;

import io.unidatum.exchange.runtime.settings.Checks;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/** The PEM files of the certificate chain and key that a port is served with; empty for no TLS. Immutable. */
public record TlsFiles(String certFile, String keyFile) {
    public static final TlsFiles NONE = new TlsFiles("", "");

    private static final int MAX_WAITING_HANDSHAKES = 1_024;
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    /** Whether a certificate is configured. */
    public boolean isPresent() {
        return !certFile.isEmpty();
    }

    /** Creates an HTTP server. If a certificate is configured, it uses TLS and ALPN and follows renewals. */
    public HttpServer httpServer(final Vertx vertx, final HttpServerOptions options) {
        if (!isPresent()) {
            return vertx.createHttpServer(options);
        }
        secure(options);
        // On an event loop, a burst of handshakes would stall the clients that are already connected.
        options.setSslEngineOptions(new JdkSSLEngineOptions().setUseWorkerThread(true));
        // Vert.x refuses a version that this list lacks, and proxies and health checks send HTTP/1.0.
        options.setAlpnVersions(List.of(HttpVersion.HTTP_2, HttpVersion.HTTP_1_1, HttpVersion.HTTP_1_0));
        final HttpServer server = vertx.createHttpServer(options.setUseAlpn(true));
        new CertificateRenewal(vertx, this, options.getSslOptions(), server::updateSSLOptions).schedule();
        return server;
    }

    /**
     * Creates a TCP server. If a certificate is configured, it uses TLS and follows renewals.
     *
     * <p>Its handshakes have a thread of their own. On the event loop they would delay open sessions, and in the
     * pool of Vert.x a market maker that reconnects would wait behind thousands of HTTP clients.
     */
    public NetServer netServer(final Vertx vertx, final NetServerOptions options) {
        return netServer(vertx, options, HandshakeOffload.newExecutor(MAX_WAITING_HANDSHAKES));
    }

    NetServer netServer(final Vertx vertx, final NetServerOptions options, final Executor handshakes) {
        if (!isPresent()) {
            return vertx.createNetServer(options);
        }
        secure(options);
        options.setSslEngineOptions(new HandshakeOffload(handshakes));
        final NetServer server = vertx.createNetServer(options);
        new CertificateRenewal(vertx, this, options.getSslOptions(), server::updateSSLOptions).schedule();
        return server;
    }

    private void secure(final NetServerOptions options) {
        options.setSsl(true)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.2", "TLSv1.3"))
                .setKeyCertOptions(new PemKeyCertOptions().addCertPath(certFile).addKeyPath(keyFile));
    }

    /**
     * Whether an order entry port may be opened. It needs TLS, here or at a proxy, except on a loopback address in
     * development mode.
     */
    public boolean isSafe(final String bindHost, final boolean developmentMode, final boolean byProxy) {
        return isPresent() || byProxy || developmentMode && LOOPBACK.contains(bindHost);
    }

    /**
     * Checks that both files are set and readable, or that neither is set.
     *
     * @throws IllegalArgumentException otherwise; the message names the setting.
     */
    public void checkFiles(final String prefix) {
        final String cert = prefix + "TLS_CERT_FILE";
        final String key = prefix + "TLS_KEY_FILE";
        Checks.check(certFile.isEmpty() == keyFile.isEmpty(), cert + " and " + key + ": set both or none");
        Checks.check(
                certFile.isEmpty() || Files.isReadable(Path.of(certFile)), cert + ": " + certFile + " cannot be read");
        Checks.check(keyFile.isEmpty() || Files.isReadable(Path.of(keyFile)), key + ": the file cannot be read");
    }

    /** Validates the TLS settings. Outside development mode, plaintext requires a loopback address or a TLS proxy. */
    public void conclude(final String bindHost, final boolean developmentMode, final boolean byProxy) {
        checkFiles("");
        Checks.check(
                isPresent() || byProxy || developmentMode || LOOPBACK.contains(bindHost),
                "REST and WebSocket on BIND_HOST=" + bindHost + " would carry orders and balances in plaintext: set "
                        + "TLS_CERT_FILE and TLS_KEY_FILE, or TLS_BY_PROXY=true if "
                        + "a proxy in front of the gateway speaks TLS with clients");
    }
}
