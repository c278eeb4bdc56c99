package io.unidatum.exchange.apitests.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that every protocol enforces a key's IP allowlist, including for addresses forwarded by a proxy. */
class KeyAddressTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(26);

    private static final String ELSEWHERE = "203.0.113.7";

    @Test
    void shouldEnforceAKeysAllowedAddressesInEveryProtocol() throws IOException {
        final long near = SANDBOX.exchange().createApiKey(26011, "127.0.0.0/8");
        final long far = SANDBOX.exchange().createApiKey(26011, ELSEWHERE);
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.testAccounts = false;
            ctx.tlsByProxy = true;
            ctx.limits.drainTime = Duration.ofMillis(1);
            ctx.binary.port = 0;
            ctx.binary.tlsByProxy = true;
        })) {
            for (final String address : new String[] {null, ELSEWHERE}) {
                final boolean isFar = address != null;
                assertThat(isWelcomeOverRest(gateway, near, address)).isEqualTo(!isFar);
                assertThat(isWelcomeOverRest(gateway, far, address)).isEqualTo(isFar);
                assertThat(isWelcomeOverWebSocket(gateway, near, address)).isEqualTo(!isFar);
                assertThat(isWelcomeOverWebSocket(gateway, far, address)).isEqualTo(isFar);
                assertThat(isWelcomeOverTheSpotApi(gateway, near, address)).isEqualTo(!isFar);
                assertThat(isWelcomeOverTheSpotApi(gateway, far, address)).isEqualTo(isFar);
                assertThat(isWelcomeOverTheSpotApisSocket(gateway, near, address))
                        .isEqualTo(!isFar);
                assertThat(isWelcomeOverTheSpotApisSocket(gateway, far, address))
                        .isEqualTo(isFar);
                assertThat(isWelcomeOverTheBinaryPort(gateway, near, address)).isEqualTo(!isFar);
                assertThat(isWelcomeOverTheBinaryPort(gateway, far, address)).isEqualTo(isFar);
            }
        }
    }

    @Test
    @Slow
    void shouldFindTheClientBehindSeveralProxies() throws IOException {
        final long key = SANDBOX.exchange().createApiKey(26012, ELSEWHERE);
        try (EdgeGateway gateway = behind("127.0.0.1,198.51.100.1")) {
            assertThat(welcomesOverHttp(gateway, key, "192.0.2.1," + ELSEWHERE + ":4711,198.51.100.1"))
                    .containsOnly(true);
            assertThat(welcomesOverHttp(gateway, key, ELSEWHERE + ",192.0.2.1,198.51.100.1"))
                    .containsOnly(false);
            assertThat(isWelcomeOverTheBinaryPort(gateway, key, ELSEWHERE)).isTrue();
        }
    }

    @Test
    @Slow
    void shouldNotBelieveAPeerThatIsNotListed() throws IOException {
        final long near = SANDBOX.exchange().createApiKey(26013, "127.0.0.0/8");
        final long far = SANDBOX.exchange().createApiKey(26013, ELSEWHERE);
        try (EdgeGateway gateway = behind("198.51.100.1")) {
            assertThat(welcomesOverHttp(gateway, far, ELSEWHERE)).containsOnly(false);
            assertThat(welcomesOverHttp(gateway, near, ELSEWHERE)).containsOnly(true);
            assertThat(isWelcomeOverTheBinaryPort(gateway, near, null)).isTrue();
            assertThat(isWelcomeOverTheBinaryPort(gateway, far, ELSEWHERE)).isFalse();
        }
    }

    private static EdgeGateway behind(final String proxies) {
        return SANDBOX.gateway(ctx -> {
            ctx.testAccounts = false;
            ctx.tlsByProxy = true;
            ctx.trustedProxies = IpNetworks.parse(proxies);
            ctx.limits.drainTime = Duration.ofMillis(1);
            ctx.binary.port = 0;
            ctx.binary.tlsByProxy = true;
        });
    }

    private static List<Boolean> welcomesOverHttp(final EdgeGateway gateway, final long key, final String header) {
        return List.of(
                isWelcomeOverRest(gateway, key, header),
                isWelcomeOverWebSocket(gateway, key, header),
                isWelcomeOverTheSpotApi(gateway, key, header),
                isWelcomeOverTheSpotApisSocket(gateway, key, header));
    }

    private static RestClient rest(final EdgeGateway gateway, final String address) {
        final RestClient client = SANDBOX.rest(gateway);
        return address == null ? client : client.with("X-Forwarded-For", address);
    }

    private static boolean isWelcomeOverRest(final EdgeGateway gateway, final long key, final String address) {
        final String path = "/api/v1/account/info";
        final String timestamp = Long.toString(System.currentTimeMillis());
        return rest(gateway, address)
                        .with("X-API-Key", Long.toString(key))
                        .with("X-Timestamp", timestamp)
                        .with("X-Signature", RestClient.signature(key, 1, timestamp, "GET", path, null, null))
                        .get(path)
                        .status()
                == 200;
    }

    private static boolean isWelcomeOverWebSocket(final EdgeGateway gateway, final long key, final String address) {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/", forwarded(address))) {
            final String id = client.next("welcome").path("connection_id").asText();
            final String timestamp = Long.toString(System.currentTimeMillis());
            client.send("{\"type\":\"auth\",\"api_key\":\"" + key + "\",\"timestamp\":" + timestamp
                    + ",\"signature\":\"" + RestClient.signature(key, 1, timestamp, "AUTH", id, null, null) + "\"}");
            return client.next().path("type").asText().equals("authenticated");
        }
    }

    private static boolean isWelcomeOverTheSpotApi(final EdgeGateway gateway, final long key, final String address) {
        final String text = "timestamp=" + System.currentTimeMillis();
        return rest(gateway, address)
                        .with("X-MBX-APIKEY", Long.toString(key))
                        .get("/api/v3/account?" + text + "&signature=" + SpotApiClient.signature(key, text))
                        .status()
                == 200;
    }

    private static boolean isWelcomeOverTheSpotApisSocket(
            final EdgeGateway gateway, final long key, final String address) {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3", forwarded(address))) {
            final long time = System.currentTimeMillis();
            final String signature = SpotApiClient.signature(key, "apiKey=" + key + "&timestamp=" + time);
            client.send("{\"id\":1,\"method\":\"session.logon\",\"params\":{\"apiKey\":\"" + key + "\",\"timestamp\":"
                    + time + ",\"signature\":\"" + signature + "\"}}");
            return client.next().path("status").asInt() == 200;
        }
    }

    private static boolean isWelcomeOverTheBinaryPort(final EdgeGateway gateway, final long key, final String address)
            throws IOException {
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            // One write, because the gateway closes the connection at a header that it does not expect.
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            if (address != null) {
                bytes.writeBytes(
                        ("PROXY TCP4 " + address + " 127.0.0.1 4711 8100\r\n").getBytes(StandardCharsets.US_ASCII));
            }
            final byte[] secret = new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1);
            bytes.writeBytes(client.logon(key, secret, 0));
            final RawBinaryClient.Message response =
                    client.write(bytes.toByteArray()).next();
            return response != null && response.templateId() == LogonAcceptedDecoder.TEMPLATE_ID;
        }
    }

    private static Map<String, String> forwarded(final String address) {
        return address == null ? Map.of() : Map.of("X-Forwarded-For", address);
    }
}
