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
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
            if (address != null) {
                client.write(
                        ("PROXY TCP4 " + address + " 127.0.0.1 4711 8100\r\n").getBytes(StandardCharsets.US_ASCII));
            }
            final byte[] secret = new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1);
            return client.write(client.logon(key, secret, 0)).next().templateId() == LogonAcceptedDecoder.TEMPLATE_ID;
        }
    }

    private static Map<String, String> forwarded(final String address) {
        return address == null ? Map.of() : Map.of("X-Forwarded-For", address);
    }
}
