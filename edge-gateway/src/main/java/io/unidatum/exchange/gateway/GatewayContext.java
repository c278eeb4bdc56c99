package io.unidatum.exchange.gateway;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.gateway.api.Origins;
import io.unidatum.exchange.gateway.core.auth.TrustedProxies;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.gateway.settings.GatewayLimits;
import io.unidatum.exchange.gateway.settings.HttpSettings;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import io.unidatum.exchange.runtime.trace.TraceSettings;
import io.unidatum.exchange.web.Brand;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** Configuration of an {@link EdgeGateway}. Not thread safe; do not modify it after launch. */
public final class GatewayContext extends ComponentContext {
    private static final int MIN_MASTER_SECRET_LENGTH = 16;
    public static final int MIN_WEBHOOK_SECRET_LENGTH = 32;

    /** Tests may set this and {@link #webSocketPort} to 0 for an ephemeral port. */
    @Setting(name = "REST_PORT", text = "Port of the REST API")
    public int restPort = 8_000;

    @Setting(name = "WS_PORT", text = "Port of the WebSocket API")
    public int webSocketPort = 8_765;

    @Setting(
            name = "ENABLE_TEST_ACCOUNTS",
            text = "Development only: funded test accounts 1001 to 1100, which anyone can use without credentials. "
                    + "`run` switches them on by default")
    public boolean testAccounts;

    @Setting(
            name = "SIMULATED_TRADERS",
            text = "Development only: `run` fills every market with simulated traders, and the trading page says so. "
                    + "Needs test accounts")
    public boolean simulatedTraders;

    @Setting(
            name = "MAX_ORDERS_PER_SECOND",
            text = "Maximum orders per second through one gateway, all accounts together; any more get 429")
    public int maxOrdersPerSecond = 10_000;

    @Setting(
            name = "MAX_ORDERS_PER_SECOND_PER_ACCOUNT",
            min = 0,
            text = "Maximum orders per second through one gateway for one firm; 0 = a fair share")
    public int maxOrdersPerSecondPerAccount;

    @Setting(
            name = "CORS_ORIGINS",
            label = "ORIGINS",
            form = TextForm.ORIGINS,
            text = "Origins whose pages may call REST and WebSocket from a browser")
    public String corsOrigins = "none";

    /**
     * The memory budget for recently closed orders and fills of all accounts. The default is one sixteenth of the heap,
     * up to 256 MiB.
     */
    public long historyCacheBytes = Math.min(Runtime.getRuntime().maxMemory() / 16, 256 << 20);

    /** The caller must load this file into {@link #key}; the gateway does not read it. */
    @Setting(name = "GATEWAY_KEY_FILE", text = "Ed25519 key with which the gateway authenticates to the cluster")
    public Path keyFile = Path.of("DATA_DIR/secrets/gateway.key");

    /** The key that this gateway authenticates to the cluster with; its role is gateway. */
    public Ed25519Key key;

    /** The first test account, which is the default one in development mode. */
    public long firstTestAccount = 1001;

    /** The number of consecutive test accounts. */
    public int testAccountCount = 100;

    /** The master secret that the API keys' secrets derive from; if it is empty, API keys cannot be used. */
    public byte[] apiMasterSecret = new byte[0];

    /** The previous master secret, still accepted during a rotation; empty if there is none. */
    public byte[] oldApiMasterSecret = new byte[0];

    /** The secret with which webhook senders authenticate; empty disables webhooks. */
    public String webhookSecret = "";

    /** The number of event loops that serve REST. Each connection stays on one of them. */
    public int restEventLoops = 2;

    /** The version reported by {@code /health}. */
    public String version = "development";

    /** The TLS certificate for the REST and WebSocket ports. */
    public TlsFiles tls = TlsFiles.NONE;

    /** Whether a trusted proxy terminates TLS and forwards client addresses. */
    public boolean tlsByProxy;

    @Setting(
            name = "TRUSTED_PROXIES",
            label = "NETWORKS",
            allowed = "addresses or networks such as 203.0.113.0/24, separated by commas",
            text = "All proxies between clients and the ports with a TLS_BY_PROXY setting, including the load "
                    + "balancer. Only they may report a client's address. Not set: any peer may, and the last "
                    + "entry of X-Forwarded-For is the client")
    public IpNetworks trustedProxies;

    /** The port of /health and /metrics for internal use; it is served only if there is a certificate. */
    public int statusPort = 9041;

    /** The clock used for order rate limits, for draining at shutdown and for the FIX session store's timeout. */
    public NanoClock nanoClock = SystemNanoClock.INSTANCE;

    public TraceSettings trace = TraceSettings.OFF;

    public GatewayLimits limits = new GatewayLimits();
    public ConnectionLimits connections = new ConnectionLimits();

    public Neighbours neighbours = new Neighbours();

    /** The binary and FIX ports are disabled unless a port is set. */
    public BinaryContext binary = new BinaryContext();

    public FixContext fix = new FixContext();

    public Brand brand = new Brand();

    public GatewayContext() {
        binary.port = BinaryContext.OFF;
        fix.port = FixContext.OFF;
    }

    /**
     * Validates the configuration.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names it.
     */
    public void conclude() {
        checkSettings();
        Checks.check(!bindHost.isBlank(), "bindHost: an address to bind is needed, such as 127.0.0.1");
        Checks.check(key != null, "key: the gateway's Ed25519 key is needed");
        Checks.check(
                apiMasterSecret.length == 0 || apiMasterSecret.length >= MIN_MASTER_SECRET_LENGTH,
                "apiMasterSecret: shorter than " + MIN_MASTER_SECRET_LENGTH + " bytes");
        if (!webhookSecret.isEmpty()) {
            Checks.check(
                    webhookSecret.length() >= MIN_WEBHOOK_SECRET_LENGTH,
                    "WEBHOOKS_SECRET must be at least " + MIN_WEBHOOK_SECRET_LENGTH + " characters long");
            Checks.check(
                    apiMasterSecret.length > 0 && !neighbours.postgresUrl.isEmpty(),
                    "webhooks need PostgreSQL and API_MASTER_SECRET");
        }
        Checks.check(firstTestAccount >= 1000, "firstTestAccount: " + firstTestAccount + " is below 1000");
        Checks.range("testAccountCount", testAccountCount, 1, 1_000_000);
        Checks.range("restEventLoops", restEventLoops, 1, 64);
        Checks.port("statusPort", statusPort, 0);
        neighbours.conclude();
        checkInterfaces();
    }

    /** Validates the ports, certificates and limits. Requires no secrets and no other process. */
    public void checkInterfaces() {
        Checks.distinctPorts(ports());
        corsOrigins()
                .forEach(origin -> Checks.check(
                        Origins.isValid(origin), "CORS_ORIGINS: write " + origin + " as https://example.com, or *"));
        Checks.check(
                !testAccounts || !corsOrigins().contains(Origins.ALL),
                "CORS_ORIGINS=* with ENABLE_TEST_ACCOUNTS=true would let any web page trade: name the origins");
        Checks.check(testAccounts || !simulatedTraders, "SIMULATED_TRADERS=true needs ENABLE_TEST_ACCOUNTS=true");
        tls.conclude(bindHost, testAccounts, tlsByProxy);
        checkProxies();
        limits.conclude();
        connections.conclude();
        binary.conclude();
        fix.conclude();
    }

    /** Returns the maximum number of sessions on the binary and FIX ports together. */
    public int maxSessions() {
        final int binarySessions =
                binary.port == BinaryContext.OFF ? 0 : binary.maxSessions + binary.maxMarketDataSessions;
        return binarySessions + (fix.port == FixContext.OFF ? 0 : FixPurpose.values().length * fix.maxSessions);
    }

    TrustedProxies proxies() {
        return trustedProxies == null ? TrustedProxies.ANY_PEER : new TrustedProxies(trustedProxies);
    }

    private void checkProxies() {
        final List<IpNetworks.Network> listed = proxies().listed().all();
        Checks.check(
                listed.isEmpty() || tlsByProxy || binary.tlsByProxy || fix.tlsByProxy,
                "TRUSTED_PROXIES has no effect without TLS_BY_PROXY, BINARY_TLS_BY_PROXY or FIX_TLS_BY_PROXY");
        Checks.check(
                listed.stream().noneMatch(network -> network.prefix() == 0),
                "TRUSTED_PROXIES with /0 would let every client choose its address: name only the proxies");
    }

    HttpSettings http(final int port) {
        return new HttpSettings(bindHost, port, limits, corsOrigins(), tls, version, simulatedTraders);
    }

    private List<String> corsOrigins() {
        return corsOrigins.equals("none") ? List.of() : List.of(corsOrigins.split(","));
    }

    /** Returns the maximum orders per second that one account can send through this gateway. */
    int accountOrdersPerSecond() {
        return maxOrdersPerSecondPerAccount == 0
                ? maxOrdersPerSecond
                : Math.min(maxOrdersPerSecondPerAccount, maxOrdersPerSecond);
    }

    private Map<String, Integer> ports() {
        final Map<String, Integer> ports = new HashMap<>(Map.of("REST_PORT", restPort, "WS_PORT", webSocketPort));
        if (tls.isPresent()) {
            ports.put("GATEWAY_STATUS_PORT", statusPort);
        }
        if (binary.isServed(testAccounts, bindHost)) {
            ports.put("BINARY_PORT", binary.port);
        }
        if (fix.port > 0 && fix.isSecured()) {
            FixPurpose.ports(fix.port)
                    .forEach(
                            port -> ports.put(port == fix.port ? "FIX_PORT" : "FIX_PORT + " + (port - fix.port), port));
        }
        return ports;
    }
}
