package io.unidatum.exchange.accounts;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A response to a gateway: the status and body for the client, plus any key details from which the gateway derives a
 * secret. This service cannot derive secrets itself.
 */
final class AccountsResponse {
    private final Map<String, Object> envelope = new LinkedHashMap<>();

    private AccountsResponse(final int status, final Map<String, ?> body) {
        envelope.put("status", status);
        envelope.put("body", body);
    }

    static AccountsResponse of(final Map<String, ?> body) {
        return new AccountsResponse(200, body);
    }

    /** Creates a success response that includes the e-mail text, which is null outside development mode. */
    static AccountsResponse withMail(final String message) {
        return of(message == null ? Map.of() : Map.of("message", message));
    }

    static AccountsResponse of(final RequestRefusal refusal) {
        return new AccountsResponse(
                refusal.status(), Map.of("error", Map.of("code", refusal.code(), "message", refusal.getMessage())));
    }

    /** Adds a session for the gateway to issue to the client. */
    AccountsResponse with(final People.NewSession session) {
        envelope.put("token", session.token());
        return with(session.key());
    }

    /** Adds the token that identifies the client's device at later logins. */
    AccountsResponse withDevice(final String token) {
        envelope.put("device", token);
        return this;
    }

    /** Adds an API key whose secret the gateway derives and returns to the client. */
    AccountsResponse with(final KeyTerms key) {
        envelope.put("key_id", Long.toString(key.id()));
        envelope.put("generation", key.generation());
        if (key.expiresAt() != null) {
            envelope.put("expires_at", key.expiresAt().toEpochMilli());
        }
        return this;
    }

    Map<String, Object> envelope() {
        return envelope;
    }
}
