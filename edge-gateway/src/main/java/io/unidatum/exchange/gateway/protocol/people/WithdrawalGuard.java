package io.unidatum.exchange.gateway.protocol.people;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.auth.SessionTokens;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.WithdrawalRequest;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Verifies the second factor for a browser session's withdrawal with the accounts service. The withdrawal is rejected
 * if the service does not respond. Thread safe.
 */
public record WithdrawalGuard(AccountsClient people) {
    /**
     * Checks a withdrawal before it is sent to the cluster. Its idempotency key must have been looked up.
     *
     * @param session null for an API key or a test account, which need no second factor.
     * @param body the request body, which carries the one-time code or passkey.
     * @return completes if the withdrawal may be sent, and otherwise fails with an {@link ApiException}.
     */
    public CompletableFuture<Void> check(
            final SessionTokens.Session session,
            final GatewayRequestId id,
            final WithdrawalRequest withdrawal,
            final ObjectNode body) {
        if (session == null) {
            return CompletableFuture.completedFuture(null);
        }
        final ObjectNode fields = body.deepCopy()
                .retain("code", "passkey")
                .put("request_id", new UUID(id.high(), id.low()).toString())
                .put("terms", terms(withdrawal))
                .put("is_looked_up", true);
        final ObjectNode request =
                Json.object().put("operation", "POST withdrawal").set("body", fields);
        PeopleRoutes.putSession(request, session);
        return people.call(request)
                .map(PeopleRoutes::bodyOf)
                .<Void>mapEmpty()
                .toCompletionStage()
                .toCompletableFuture();
    }

    /** Returns what a second factor confirms. Other terms need another code. */
    private static String terms(final WithdrawalRequest withdrawal) {
        final String terms = "%s %s %s %s"
                .formatted(withdrawal.asset(), withdrawal.amount(), withdrawal.maxFee(), withdrawal.address());
        return withdrawal.beneficiary().isEmpty() ? terms : terms + " " + withdrawal.beneficiary();
    }
}
