package io.unidatum.exchange.gateway.settings;

import io.unidatum.exchange.runtime.settings.Checks;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** The PEM files of the certificate chain and key that a port is served with; empty for no TLS. Immutable. */
public record TlsFiles(String certFile, String keyFile) {
    public static final TlsFiles NONE = new TlsFiles("", "");

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    /** Whether there is a certificate, so that TLS is spoken. */
    public boolean isPresent() {
        return !certFile.isEmpty();
    }

    /** Makes a server speak TLS, if there is a certificate. */
    public HttpServerOptions applyTo(final HttpServerOptions options) {
        secure(options);
        return isPresent() ? options.setUseAlpn(true) : options;
    }

    /** Makes a port speak TLS, if there is a certificate. */
    public void secure(final NetServerOptions options) {
        if (isPresent()) {
            options.setSsl(true)
                    .setEnabledSecureTransportProtocols(Set.of("TLSv1.2", "TLSv1.3"))
                    .setKeyCertOptions(
                            new PemKeyCertOptions().addCertPath(certFile).addKeyPath(keyFile));
        }
    }

    /**
     * Whether a port for orders may be opened: with TLS always, be it a proxy's; without it in development mode on this
     * machine alone.
     */
    public boolean isSafe(final String bindHost, final boolean developmentMode, final boolean byProxy) {
        return isPresent() || byProxy || developmentMode && LOOPBACK.contains(bindHost);
    }

    /**
     * Makes sure that both files are there, or none.
     *
     * @throws IllegalArgumentException if not; the message says what to set.
     */
    public void checkFiles(final String prefix) {
        final String cert = prefix + "TLS_CERT_FILE";
        final String key = prefix + "TLS_KEY_FILE";
        Checks.check(certFile.isEmpty() == keyFile.isEmpty(), cert + " and " + key + ": set both or none");
        Checks.check(
                certFile.isEmpty() || Files.isReadable(Path.of(certFile)), cert + ": " + certFile + " cannot be read");
        Checks.check(keyFile.isEmpty() || Files.isReadable(Path.of(keyFile)), key + ": the file cannot be read");
    }

    /** Clients must not send orders in the clear through a network, unless it is play money. */
    public void conclude(final String bindHost, final boolean developmentMode, final boolean byProxy) {
        checkFiles("");
        Checks.check(
                isPresent() || byProxy || developmentMode || LOOPBACK.contains(bindHost),
                "REST and WebSocket on BIND_HOST=" + bindHost + " would carry orders and balances in plaintext: set "
                        + "TLS_CERT_FILE and TLS_KEY_FILE, or TLS_BY_PROXY=true if "
                        + "a proxy in front of the gateway speaks TLS with clients");
    }
}
