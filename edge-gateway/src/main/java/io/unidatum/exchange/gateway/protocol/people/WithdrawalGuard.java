package io.unidatum.exchange.gateway.protocol.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.auth.SessionTokens;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.orders.WithdrawalRequest;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Verifies the second factor for a browser session's withdrawal with the accounts service. The withdrawal is rejected
 * if the service does not respond. Thread safe.
 */
public record WithdrawalGuard(AccountsClient people) {
    /**
     * Checks a withdrawal before it is sent to the cluster.
     *
     * @param session null for an API key or a test account, which need no second factor.
     * @param body the request body, which carries the one-time code or passkey.
     * @return the receipt of an earlier attempt that was executed; empty if the withdrawal is to be sent. Fails with an
     *     {@link ApiException} if it must not be.
     */
    public CompletableFuture<Optional<Receipt>> check(
            final SessionTokens.Session session,
            final GatewayRequestId id,
            final WithdrawalRequest withdrawal,
            final ObjectNode body) {
        if (session == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        final ObjectNode fields = body.deepCopy()
                .retain("code", "passkey")
                .put("request_id", new UUID(id.high(), id.low()).toString())
                .put("terms", terms(withdrawal));
        final ObjectNode request =
                Json.object().put("operation", "POST withdrawal").set("body", fields);
        PeopleRoutes.putSession(request, session);
        return people.call(request)
                .map(PeopleRoutes::bodyOf)
                .map(WithdrawalGuard::receipt)
                .toCompletionStage()
                .toCompletableFuture();
    }

    /** Returns what a second factor confirms. A retry with other terms is refused. */
    private static String terms(final WithdrawalRequest withdrawal) {
        final String terms = "%s %s %s %s"
                .formatted(withdrawal.asset(), withdrawal.amount(), withdrawal.maxFee(), withdrawal.address());
        return withdrawal.beneficiary().isEmpty() ? terms : terms + " " + withdrawal.beneficiary();
    }

    private static Optional<Receipt> receipt(final JsonNode response) {
        return Optional.ofNullable(response.get("withdrawal_id"))
                .map(id -> new Receipt(
                        id.asLong(),
                        RejectReason.NONE,
                        true,
                        1,
                        response.path("sequence").asLong(),
                        response.path("time_ns").asLong()));
    }
}
