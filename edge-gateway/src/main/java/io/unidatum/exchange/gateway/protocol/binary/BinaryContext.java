package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.nio.file.Path;
import java.time.Duration;

/** Configuration of the binary port. Not thread safe; do not modify it after launch. */
public final class BinaryContext {
    /** The value of {@link #port} that disables the port. 0 selects an ephemeral port. */
    public static final int OFF = -1;

    @Setting(
            name = "BINARY_PORT",
            min = 0,
            allowed = "a port, or 0 for none,",
            text = "Port of the binary (SBE) API; 0 = none. Without TLS it opens only in development on a loopback "
                    + "address")
    public int port = 8_100;

    /** The caller must copy this and {@link #keyFile} into {@link #tls}. */
    @Setting(name = "BINARY_TLS_CERT_FILE", text = "PEM file with the certificate chain for the binary API")
    public Path certFile;

    @Setting(name = "BINARY_TLS_KEY_FILE", text = "PEM file with the private key of BINARY_TLS_CERT_FILE")
    public Path keyFile;

    @Setting(
            name = "BINARY_TLS_BY_PROXY",
            text = "Whether a proxy terminates TLS for the binary API, so that the port opens without a certificate")
    public boolean tlsByProxy;

    /** The same limit applies separately to connections that have not logged on yet. */
    @Setting(
            name = "BINARY_MAX_SESSIONS",
            max = 10_000,
            allowed = "a number of sessions",
            text = "Maximum binary sessions per gateway")
    public int maxSessions = 200;

    @Setting(
            name = "BINARY_MAX_SESSIONS_PER_ACCOUNT",
            max = 10_000,
            allowed = "a number of sessions",
            text = "Maximum binary sessions per account and gateway")
    public int maxSessionsPerAccount = 20;

    @Setting(
            name = "BINARY_MAX_MARKET_DATA_SESSIONS",
            min = 0,
            max = 10_000,
            allowed = "a number of sessions",
            text = "Maximum connections per gateway that read market data over the binary port; 0 = none. One address "
                    + "may have a quarter. They need no API key, and share the port's thread with order entry")
    public int maxMarketDataSessions = 200;

    @Setting(
            name = "BINARY_WINDOW",
            max = 4_096,
            allowed = "a number of commands",
            text = "Maximum commands in flight per binary session; as many more may reduce risk, as cancels do")
    public int maxInFlight = 256;

    @Setting(
            name = "BINARY_MAX_COMMANDS_PER_SECOND",
            min = CommandRules.MAX_BATCH_COMMANDS,
            max = 1_000_000,
            text = "Maximum commands per second and binary session; as many more may reduce risk, as cancels do")
    public int maxCommandsPerSecond = 10_000;

    public TlsFiles tls = TlsFiles.NONE;

    /** Maximum bytes queued for a client before it is disconnected. */
    public int queueBytes = 1024 * 1024;

    /** Size of the buffer of private events from which clients resume. All accounts share it. */
    public int replayBytes = 16 * 1024 * 1024;

    /** Maximum time from connecting to logging on. */
    public Duration logonTimeout = Duration.ofSeconds(5);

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
        tls.checkFiles("BINARY_");
        Checks.range("queueBytes", queueBytes, 64 * 1024, 64 * 1024 * 1024);
        Checks.range("replayBytes", replayBytes, 64 * 1024, 1024 * 1024 * 1024);
        Checks.check(!logonTimeout.isNegative() && !logonTimeout.isZero(), "logonTimeout: not above 0");
    }

    /** Whether the port is enabled and safe to open; see {@link TlsFiles#isSafe}. */
    public boolean isServed(final boolean developmentMode, final String bindHost) {
        return port != OFF && tls.isSafe(bindHost, developmentMode, tlsByProxy);
    }
}
