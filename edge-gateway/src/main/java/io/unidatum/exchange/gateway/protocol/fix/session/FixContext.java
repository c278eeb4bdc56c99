package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.nio.file.Path;

/** Configuration of the FIX ports. Not thread safe; do not modify it after launch. */
public final class FixContext {
    /** The value of {@link #port} that disables FIX. 0 selects ephemeral ports. */
    public static final int OFF = -1;

    private static final int MAX_PORT = 65_535;
    private static final int MIN_STORED_SESSIONS = 1_000;
    private static final int STORED_PER_CONNECTED = 50;

    @Setting(
            name = "FIX_PORT",
            min = 0,
            allowed = "a port, or 0 for none,",
            text = "Port for orders over FIX 4.4; market data and drop copies use the next two. 0 = none. Without TLS "
                    + "they open only in development on a loopback address")
    public int port = 8_200;

    /** The caller must copy this and {@link #keyFile} into {@link #tls}. */
    @Setting(name = "FIX_TLS_CERT_FILE", text = "PEM file with the certificate chain for FIX")
    public Path certFile;

    @Setting(name = "FIX_TLS_KEY_FILE", text = "PEM file with the private key of FIX_TLS_CERT_FILE")
    public Path keyFile;

    @Setting(
            name = "FIX_TLS_BY_PROXY",
            text = "Whether a proxy terminates TLS for FIX, so that the ports open without a certificate")
    public boolean tlsByProxy;

    /** The same limit applies separately to connections that have not logged on yet. */
    @Setting(
            name = "FIX_MAX_SESSIONS",
            max = 10_000,
            allowed = "a number of sessions",
            text = "Maximum FIX sessions per port of a gateway")
    public int maxSessions = 200;

    @Setting(
            name = "FIX_MAX_SESSIONS_PER_ACCOUNT",
            max = 10_000,
            allowed = "a number of sessions",
            text = "Maximum FIX sessions per account and port of a gateway")
    public int maxSessionsPerAccount = 20;

    public TlsFiles tls = TlsFiles.NONE;

    /**
     * Validates the configuration.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names it.
     */
    public void conclude() {
        if (port == OFF) {
            return;
        }
        SettingField.check(this);
        Checks.check(
                port <= MAX_PORT - FixPurpose.values().length + 1,
                "FIX_PORT: " + port + " leaves no room for the ports after it");
        tls.checkFiles("FIX_");
    }

    /** Returns how many sessions a firm may have in PostgreSQL for each port, connected or not. */
    int maxStoredSessionsPerFirm() {
        return Math.max(MIN_STORED_SESSIONS, STORED_PER_CONNECTED * maxSessionsPerAccount);
    }

    /** Whether the ports are enabled and safe to open. */
    public boolean isServed(final boolean developmentMode, final String bindHost) {
        return port != OFF && tls.isSafe(bindHost, developmentMode, tlsByProxy);
    }

    /** Whether TLS is configured, which implies that the operator intends FIX to be available. */
    public boolean isSecured() {
        return tls.isPresent() || tlsByProxy;
    }
}
