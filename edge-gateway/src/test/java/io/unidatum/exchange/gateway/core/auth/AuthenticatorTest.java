package io.unidatum.exchange.gateway.core.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.protocol.json.RequestSignatures;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests request authentication. The test vectors were generated with openssl, as shown in docs/developers/rest-api.md.
 */
class AuthenticatorTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final byte[] MASTER = bytes("0123456789abcdef");
    private static final byte[] BODY = bytes("{\"symbol\":\"DEC/USD\"}");

    private final ApiKeyDirectory keys = new ApiKeyDirectory();
    private final Authenticator authenticator = authenticator(new ApiSecrets(MASTER));

    @BeforeEach
    void setUp() {
        keys.put(new ApiKeyView(42, 1007, 3, true, true, false, true));
    }

    @Test
    void shouldDeriveTheSecretThatTheOperatorWasGiven() {
        assertThat(HexFormat.of().formatHex(new ApiSecrets(MASTER).secretOf(42, 3)))
                .isEqualTo("f74fc7c2f81cb28faa9bcbb017700b781336d0e6446bd250aa8fae412282fd93");
    }

    @Test
    void shouldNotRejectAKeyBeforeAllKeysAreKnown() {
        final Credentials unknown = new Credentials("43", "1700000000000", "00", null);
        keys.completeWhen(() -> false);
        assertThatThrownBy(() -> RequestSignatures.authenticate(authenticator, unknown, "GET", "/", null, BODY))
                .hasMessageContaining("STARTING");
        keys.completeWhen(() -> true);
        assertThatThrownBy(() -> RequestSignatures.authenticate(authenticator, unknown, "GET", "/", null, BODY))
                .hasMessageContaining("INVALID_API_KEY");
    }

    @Test
    void shouldNotReportASessionAsEndedBeforeAllKeysAreKnown() {
        final SessionTokens sessions = new SessionTokens(new KeyCheck(new ApiSecrets(MASTER), keys, () -> NOW_MS));
        // The second token has the key of a session that has ended.
        for (final String unknown : List.of(sessions.text(43, 1, "token"), sessions.text(42, 4, "token"))) {
            keys.completeWhen(() -> false);
            assertThatThrownBy(() -> sessions.find(unknown)).hasMessageContaining("STARTING");
            keys.completeWhen(() -> true);
            assertThat(sessions.find(unknown)).isNull();
        }
    }

    @Test
    void shouldAcceptBothSecretsOfAKeyWhileTheMasterSecretIsReplaced() {
        final byte[] next = bytes("fedcba9876543210");
        for (final byte[] master : List.of(next, MASTER)) {
            final String signature = HexFormat.of()
                    .formatHex(
                            Hmac.of(new ApiSecrets(master).secretOf(42, 3), bytes("1700000000000\nPOST\n/\n"), BODY));
            final Credentials signed = new Credentials("42", "1700000000000", signature, null);
            assertThat(RequestSignatures.authenticate(
                                    authenticator(new ApiSecrets(next, MASTER)), signed, "POST", "/", null, BODY)
                            .account())
                    .isEqualTo(1007);
            if (master == MASTER) {
                assertThatThrownBy(() -> RequestSignatures.authenticate(
                                authenticator(new ApiSecrets(next)), signed, "POST", "/", null, BODY))
                        .hasMessageContaining("INVALID_SIGNATURE");
            }
        }
    }

    @Test
    void shouldAcceptAProperSignature() {
        final Caller caller = RequestSignatures.authenticate(
                authenticator,
                new Credentials(
                        "42",
                        "1700000000000",
                        "8d7ac8cd53447c41307ea3c2c1a278f045f33eda6987455dc9a39f04721b0f0e",
                        null),
                "POST",
                "/api/v1/orders?x=1",
                null,
                BODY);

        assertThat(caller.account()).isEqualTo(1007);
        assertThat(caller.apiKeyId()).isEqualTo(42);
        assertThat(caller.mayTrade()).isTrue();
    }

    @Test
    void shouldAcceptASignatureOverAnIdempotencyKey() {
        final Caller caller = RequestSignatures.authenticate(
                authenticator,
                new Credentials(
                        "42",
                        "1700000000000",
                        "06d4c49b0358f7de08fe29540872f8250808c92617803c9c2aae9870724efb10",
                        null),
                "POST",
                "/api/v1/orders?x=1",
                "key-1",
                BODY);

        assertThat(caller.account()).isEqualTo(1007);
    }

    @Test
    void shouldRefuseEveryChangeOfASignedRequest() {
        final String signature = "8d7ac8cd53447c41307ea3c2c1a278f045f33eda6987455dc9a39f04721b0f0e";
        expect("INVALID_SIGNATURE", "42", "1700000000001", signature, "POST", "/api/v1/orders?x=1", null, BODY);
        expect("INVALID_SIGNATURE", "42", "1700000000000", signature, "PUT", "/api/v1/orders?x=1", null, BODY);
        expect("INVALID_SIGNATURE", "42", "1700000000000", signature, "POST", "/api/v1/orders?x=2", null, BODY);
        expect("INVALID_SIGNATURE", "42", "1700000000000", signature, "POST", "/api/v1/orders?x=1", "key", BODY);
        expect("INVALID_SIGNATURE", "42", "1700000000000", signature, "POST", "/api/v1/orders?x=1", null, MASTER);
        expect("INVALID_API_KEY", "43", "1700000000000", signature, "POST", "/api/v1/orders?x=1", null, BODY);
        expect("STALE_TIMESTAMP", "42", "1700000010001", signature, "POST", "/api/v1/orders?x=1", null, BODY);
        expect("STALE_TIMESTAMP", "42", "1699999989999", signature, "POST", "/api/v1/orders?x=1", null, BODY);
        expect("INVALID_CREDENTIALS", "x", "1700000000000", signature, "POST", "/api/v1/orders?x=1", null, BODY);
        keys.put(new ApiKeyView(42, 1007, 4, true, true, false, true));
        expect("INVALID_SIGNATURE", "42", "1700000000000", signature, "POST", "/api/v1/orders?x=1", null, BODY);
        keys.put(new ApiKeyView(42, 1007, 3, true, true, false, false));
        expect("INVALID_API_KEY", "42", "1700000000000", signature, "POST", "/api/v1/orders?x=1", null, BODY);
    }

    @Test
    void shouldActForTestAccountsInDevelopmentModeOnly() {
        final TestAccounts accounts = new TestAccounts(true, 1001, 100);
        assertThat(accounts.caller(null).account()).isEqualTo(1001);
        assertThat(accounts.caller("1100").account()).isEqualTo(1100);
        for (final String other : new String[] {"1101", "1000", "1", "-1", "abc", "", "99999999999999999999"}) {
            assertThatThrownBy(() -> accounts.caller(other))
                    .isInstanceOfSatisfying(
                            ApiException.class,
                            ex -> assertThat(ex.error().status()).isEqualTo(403));
        }
        assertThatThrownBy(() ->
                        RequestSignatures.authenticate(authenticator, Credentials.NONE, "GET", "/", null, new byte[0]))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        ex -> assertThat(ex.error().status()).isEqualTo(401));
    }

    private void expect(
            final String code,
            final String apiKey,
            final String timestamp,
            final String signature,
            final String method,
            final String path,
            final String idempotencyKey,
            final byte[] body) {
        final Credentials credentials = new Credentials(apiKey, timestamp, signature, null);
        assertThatThrownBy(() ->
                        RequestSignatures.authenticate(authenticator, credentials, method, path, idempotencyKey, body))
                .isInstanceOfSatisfying(ApiException.class, ex -> {
                    assertThat(ex.error().code()).isEqualTo(code);
                    assertThat(ex.error().status()).isEqualTo(401);
                });
    }

    private Authenticator authenticator(final ApiSecrets secrets) {
        return new Authenticator(
                new KeyCheck(secrets, keys, () -> NOW_MS), new TestAccounts(false, 1001, 100), () -> NOW_MS);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
