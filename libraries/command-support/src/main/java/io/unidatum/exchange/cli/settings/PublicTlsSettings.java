package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/** TLS settings for a gateway's REST and WebSocket interfaces. Read-only after parsing. */
public final class PublicTlsSettings extends SettingGroup {
    @Setting(
            name = "TLS_CERT_FILE",
            text = "PEM file with the certificate chain for REST and WebSocket; switches TLS on")
    private Path certFile;

    @Setting(name = "TLS_KEY_FILE", text = "PEM file with the private key of TLS_CERT_FILE")
    private Path keyFile;

    @Setting(
            name = "TLS_BY_PROXY",
            text = "Whether a proxy in front of the gateway terminates TLS. Without it and without a certificate, a "
                    + "gateway starts only on a loopback address, unless ENABLE_TEST_ACCOUNTS is true")
    public boolean byProxy;

    @Setting(
            name = "GATEWAY_STATUS_PORT",
            text = "Internal port for /health and /metrics, in plaintext, when REST uses TLS")
    public int statusPort = 9_041;

    /** Returns the certificate and key paths, which are empty if TLS is disabled. */
    public TlsFiles files(final DataSettings data) {
        return data.tls(certFile, keyFile);
    }

    /** The port on which the first gateway on this machine serves /health in plaintext. */
    public int healthPort(final GatewaySettings gateway) {
        return certFile == null ? gateway.ctx.restPort : statusPort;
    }
}
