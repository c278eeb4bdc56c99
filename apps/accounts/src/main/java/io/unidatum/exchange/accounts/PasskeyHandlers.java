package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Handles requests that add or remove passkeys, and supplies the WebAuthn options for browsers. Thread safe. */
record PasskeyHandlers(
        String brandName,
        People people,
        Passkeys passkeys,
        SecondFactors factors,
        FactorCheck check,
        AttemptLimiter attempts) {
    private static final int MAX_CHALLENGES = 100;
    private static final Duration LIMIT_WINDOW = Duration.ofMinutes(15);
    private static final String TYPE = "public-key";

    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("POST passkeys/request", this::requestOptions)
                .with("POST passkeys/creation", this::creationOptions)
                .with("POST passkeys", this::add)
                .with("POST passkeys/end", this::end);
    }

    /** Returns the options for {@code navigator.credentials.get}, which allow any passkey of this site. */
    private AccountsResponse requestOptions(final AccountsRequest request) {
        attempts.take("passkey from " + request.address(), MAX_CHALLENGES, LIMIT_WINDOW);
        return AccountsResponse.of(
                Map.of("challenge", passkeys.challenge(), "rpId", passkeys.site(), "userVerification", "required"));
    }

    /** Returns the options for {@code navigator.credentials.create}. */
    private AccountsResponse creationOptions(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        final byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(person.id()).array();
        final Map<String, Object> options = new LinkedHashMap<>();
        options.put("challenge", passkeys.challenge());
        options.put("rp", Map.of("id", passkeys.site(), "name", brandName));
        options.put(
                "user",
                Map.of("id", encoder.encodeToString(id), "name", person.email(), "displayName", person.email()));
        options.put(
                "pubKeyCredParams",
                Passkeys.ALGORITHMS.stream()
                        .map(algorithm -> Map.of("type", TYPE, "alg", algorithm.getValue()))
                        .toList());
        options.put(
                "excludeCredentials",
                passkeys.list(person).stream()
                        .map(known -> Map.of("type", TYPE, "id", encoder.encodeToString(known.credentialId())))
                        .toList());
        options.put("authenticatorSelection", Map.of("residentKey", "required", "userVerification", "required"));
        return AccountsResponse.of(options);
    }

    private AccountsResponse add(final AccountsRequest request) {
        final Person person = people.of(request.token());
        return factors.repeatable(person, request, () -> add(person, request));
    }

    private AccountsResponse add(final Person person, final AccountsRequest request) {
        final String label = request.label();
        final JsonNode credential = request.body().path("credential");
        if (!credential.isObject()) {
            throw RequestRefusal.invalid("credential", "credential must be the one that the device created");
        }
        check.require(person, request);
        final String message = passkeys.add(person, label, credential);
        final Map<String, Object> body = new LinkedHashMap<>();
        // Password logins now require a second factor, so the user needs a fallback if the device is lost.
        final List<String> codes = factors.firstRecoveryCodes(person, request);
        if (!codes.isEmpty()) {
            body.put("recovery_codes", codes);
        }
        if (message != null) {
            body.put("message", message);
        }
        return AccountsResponse.of(body);
    }

    private AccountsResponse end(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final String id = request.text("id");
        check.require(person, request);
        passkeys.remove(person, id);
        return AccountsResponse.of(Map.of());
    }
}
