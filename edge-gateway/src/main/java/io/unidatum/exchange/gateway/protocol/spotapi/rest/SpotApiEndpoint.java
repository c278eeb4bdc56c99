package io.unidatum.exchange.gateway.protocol.spotapi.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.share.FairPool;
import io.unidatum.exchange.gateway.protocol.rest.MountedApi;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import io.unidatum.exchange.gateway.protocol.socket.ClientAddress;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.spotapi.Operation;
import io.unidatum.exchange.gateway.protocol.spotapi.Operations;
import io.unidatum.exchange.gateway.protocol.spotapi.Parameters;
import io.unidatum.exchange.gateway.protocol.spotapi.Refusal;
import io.unidatum.exchange.gateway.protocol.spotapi.Request;
import io.unidatum.exchange.gateway.protocol.spotapi.Signatures;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Serves {@code /api/v3/} and the supported parts of {@code /sapi/}. Thread safe. */
public final class SpotApiEndpoint implements MountedApi {
    private final Core core;
    private final Operations operations;
    private final Signatures signatures;

    public SpotApiEndpoint(final Core core, final Operations operations) {
        this.core = core;
        this.operations = operations;
        this.signatures = new Signatures(core.authenticator());
    }

    @Override
    public List<String> paths() {
        return List.of("/api/v3/*", "/sapi/*", "/api/v1/trades");
    }

    @Override
    public boolean sendsCommand(final HttpServerRequest http) {
        final Operation operation = operationOf(http);
        return operation != null && operation.sendsCommand();
    }

    @Override
    public CompletableFuture<Reply> serve(
            final HttpServerRequest http,
            final byte[] body,
            final Turn turn,
            final long notBeforeMs,
            final Consumer<GatewayRequestId> onCommand) {
        final boolean inMicroseconds = Timestamp.isMicroseconds(http.getHeader("X-MBX-TIME-UNIT"));
        final String accepted = http.getHeader("Accept");
        if (accepted != null && accepted.contains("application/sbe") && !accepted.contains("json")) {
            throw new ApiException(406, "NO_BINARY_ANSWERS", "SBE is not enabled: ask for application/json");
        }
        http.response().putHeader("X-MBX-USED-WEIGHT-1M", "0");
        final Operation operation = operationOf(http);
        if (operation == null) {
            throw new ApiException(404, "NOT_FOUND", "This operation is not supported: see /docs/clients");
        }
        final String form = new String(body, StandardCharsets.UTF_8);
        final Parameters parameters = Parameters.of(http.query(), form);
        if (operation.reducesRisk()) {
            parameters.skipEmpty();
        }
        final Signatures.Signed signed = operation.access() == Access.PUBLIC
                ? unsigned(parameters)
                : signatures.check(
                        http.getHeader("X-MBX-APIKEY"),
                        parameters,
                        List.of(signedText(http.query(), form)),
                        ClientAddress.of(http, core.authenticator()),
                        operation.reducesRisk(),
                        notBeforeMs);
        final ConnectionOrder order = ClientChannel.of(http.connection()).order();
        final var response = operations.execute(operation, new Request(parameters, signed, order, turn, onCommand));
        if (operation.access() == Access.TRADE) {
            http.response()
                    .putHeader(
                            "X-MBX-ORDER-COUNT-1S",
                            Long.toString(core.rateLimit()
                                    .left(signed.caller().account())
                                    .used()));
        }
        final CompletableFuture<Reply> reply = response.handle((json, failure) -> {
            final Reply inMs = failure == null ? new Reply(200, json, false, 0) : reply(Refusal.ofPartlyDone(failure));
            return inMicroseconds
                    ? new Reply(inMs.status(), Timestamp.inMicroseconds(inMs.body()), false, inMs.retryAfterSeconds())
                    : inMs;
        });
        final long account = signed == null ? FairPool.PUBLIC : signed.caller().account();
        return operation.sendsCommand()
                ? reply
                : reply.thenCompose(found -> found.serialiseIfLarge(core.answers(), account));
    }

    @Override
    public Reply refusal(final ApiError error) {
        return reply(Refusal.of(error));
    }

    private Operation operationOf(final HttpServerRequest http) {
        final String method = http.method().name();
        return operations.byRoute((method.equals("HEAD") ? "GET" : method) + ' ' + http.path());
    }

    private static Reply reply(final Refusal refusal) {
        return new Reply(refusal.status(), refusal.toJson(), false, refusal.retryAfterSeconds());
    }

    private static Signatures.Signed unsigned(final Parameters parameters) {
        parameters.skipSigning();
        return null;
    }

    /** Concatenates the raw query and body, without the signature parameter. */
    static String signedText(final String query, final String form) {
        return (query == null ? "" : withoutSignature(query)).concat(withoutSignature(form));
    }

    private static String withoutSignature(final String part) {
        final int start = part.startsWith("signature=") ? 0 : part.indexOf("&signature=");
        if (start < 0) {
            return part;
        }
        final int end = part.indexOf('&', start + 1);
        if (end < 0) {
            return part.substring(0, start);
        }
        return part.substring(0, start) + part.substring(start == 0 ? end + 1 : end);
    }
}
