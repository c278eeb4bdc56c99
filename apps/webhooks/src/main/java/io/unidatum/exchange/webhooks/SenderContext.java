package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.runtime.WebhookUrl;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/** Configuration of a {@link WebhookSender}. It must not be modified after launch. */
public final class SenderContext {
    @Setting(
            name = "WEBHOOKS_GATEWAY_URL",
            text = "Public address of the REST API, from which the webhook sender gets its work; https unless it is "
                    + "on localhost")
    public URI gatewayUrl = URI.create("http://127.0.0.1:8000");

    @Setting(
            name = "WEBHOOKS_GATEWAY_CA_FILE",
            text = "Certificates (PEM) that the webhook sender trusts for that address, if no public authority "
                    + "issued its certificate")
    public Path gatewayCaFile;

    /** Tests use 0 to bind an ephemeral port. */
    @Setting(name = "WEBHOOKS_PORT", text = "Port on which the webhook sender serves /health and /metrics")
    public int port = 9_111;

    @Setting(name = "WEBHOOKS_CONCURRENCY", max = 2_000, text = "Maximum endpoints that one sender serves at once")
    public int concurrency = 256;

    @Setting(
            name = "WEBHOOKS_DENIED_NETWORKS",
            label = "NETWORKS",
            allowed = "addresses or networks such as 203.0.113.0/24, separated by commas",
            text = "Public addresses to which no webhook is sent, such as those of the exchange's own hosts")
    public IpNetworks deniedNetworks;

    @Setting(
            name = "WEBHOOKS_ALLOW_LOCALHOST",
            text = "Development only: also send webhooks to localhost, with or without TLS. Gateways without test "
                    + "accounts refuse such a sender")
    public boolean allowsLocalhost;

    /** The timeout of one delivery, from name resolution to the end of the response. */
    public Duration timeout = Duration.ofSeconds(15);

    public Resolver resolver = InetAddress::getAllByName;

    public String bindHost = "127.0.0.1";

    /** The bearer token with which the sender authenticates to the gateways. */
    public String secret = "";

    /** Throws {@link IllegalArgumentException} if a setting is invalid. */
    public void conclude() {
        SettingField.check(this);
        Checks.check(
                gatewayUrl.getScheme().equals("https") || WebhookUrl.isLocalhost(gatewayUrl.getHost()),
                "WEBHOOKS_GATEWAY_URL must begin with https://, or the secret and customers' data travel in plaintext");
    }
}
