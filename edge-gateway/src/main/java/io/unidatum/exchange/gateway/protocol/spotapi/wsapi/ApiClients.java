package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.unidatum.exchange.gateway.core.share.FairPool;
import io.unidatum.exchange.gateway.protocol.spotapi.Operation;
import io.unidatum.exchange.gateway.protocol.spotapi.Operations;
import io.unidatum.exchange.gateway.protocol.spotapi.Parameters;
import io.unidatum.exchange.gateway.protocol.spotapi.Refusal;
import io.unidatum.exchange.gateway.protocol.spotapi.Request;
import io.unidatum.exchange.gateway.protocol.spotapi.Signatures;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.ClientSocket;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.Message;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.StreamClients;
import io.vertx.core.http.ServerWebSocket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the WebSocket API's clients. Confined to the event loop. */
public final class ApiClients {
    private static final Logger LOGGER = LoggerFactory.getLogger(ApiClients.class);
    private static final String VERSION = "v3/";
    private static final String LIMITS = "returnRateLimits";

    private final Core core;
    private final Operations operations;
    private final Signatures signatures;
    private final AccountFeed feed;
    private final UserEvents events;
    private final Executor loop;
    private final Set<ApiClient> clients = new HashSet<>();
    private final Map<Long, Set<ApiClient>> listeners = new HashMap<>();
    private final SecureRandom random = new SecureRandom();

    public ApiClients(final Core core, final Operations operations, final AccountFeed feed) {
        this.core = core;
        this.operations = operations;
        this.signatures = new Signatures(core.authenticator());
        this.feed = feed;
        this.loop = core.markets().loop();
        this.events = new UserEvents(feed, operations::nameOfList, happened -> loop.execute(() -> onEvents(happened)));
    }

    void open(final ServerWebSocket socket, final String address) {
        final boolean returnsLimits = !"false".equalsIgnoreCase(ClientSocket.parameter(socket, LIMITS));
        final ApiClient client = new ApiClient(address, returnsLimits, core);
        client.socket(new ClientSocket(
                socket, false, (text, notBeforeMs) -> onText(client, text, notBeforeMs), () -> onClosed(client)));
        clients.add(client);
    }

    int count() {
        return clients.size();
    }

    /**
     * Pings all clients, and disconnects those whose subscription key has changed. While the gateway is cut off from
     * the cluster it disconnects all subscribers, because this protocol cannot warn them that events are missing.
     */
    void ping() {
        final boolean isCutOff = core.readModel().warning() != null;
        for (final ApiClient client : List.copyOf(clients)) {
            if (isCutOff && !client.subscriptions().isEmpty()) {
                client.socket().close(ClientSocket.TRY_AGAIN_LATER, "NO_LEADER");
            } else if (hasUnchangedKeys(client)) {
                client.socket().ping();
            } else {
                client.socket().close(ClientSocket.TRY_AGAIN_LATER, "KEY_CHANGED");
            }
        }
    }

    /** Sends a shutdown notice to all clients and closes their sockets. */
    void close() {
        for (final ApiClient client : List.copyOf(clients)) {
            client.socket().send(Json.object().<ObjectNode>set("event", StreamClients.shutdown()));
            client.socket().goAway();
        }
    }

    private void onClosed(final ApiClient client) {
        clients.remove(client);
        final List<Caller> left = List.copyOf(client.subscriptions().values());
        client.subscriptions().clear();
        left.forEach(caller -> forget(caller.account()));
    }

    private void onText(final ApiClient client, final String text, final long notBeforeMs) {
        RequestInfo request = new RequestInfo(null, client.returnsLimits(), 0);
        boolean isCharged = false;
        try {
            final ObjectNode json = Json.parseObject(text.getBytes(StandardCharsets.UTF_8));
            final String named = json.path("method").asText();
            final String method = named.startsWith(VERSION) ? named.substring(VERSION.length()) : named;
            final Operation operation = operations.byMethod(method);
            isCharged = operation == null || !operation.sendsCommand();
            if (client.socket().ignores(operation != null && operation.reducesRisk())
                    || isCharged && !client.socket().admitMessage()) {
                return;
            }
            final ObjectNode parameters = json.get("params") instanceof ObjectNode given ? given : Json.object();
            request = new RequestInfo(json.get("id"), parameters.path(LIMITS).asBoolean(client.returnsLimits()), 0);
            if (parameters.isEmpty() && !json.path("params").isEmpty()) {
                throw ApiError.badRequest("INVALID_PARAMETER", "params must be an object");
            }
            onRequest(client, request, method, parameters, notBeforeMs);
        } catch (final ApiException ex) {
            client.refuse(request, Refusal.of(ex.error()));
            if (!isCharged) {
                client.socket().chargeIfInvalid(ex.error());
            }
        }
    }

    private void onRequest(
            final ApiClient client,
            final RequestInfo request,
            final String method,
            final ObjectNode given,
            final long notBeforeMs) {
        final Parameters parameters = Parameters.of(given);
        parameters.text(LIMITS);
        switch (method) {
            case "session.logon" -> logOn(client, request, signed(client, parameters, given, true, notBeforeMs));
            case "session.status" -> client.respond(request, client.status());
            case "session.logout" -> {
                client.session(null);
                List.copyOf(client.sessionSubscriptions()).forEach(number -> end(client, number));
                client.respond(request, client.status());
            }
            case "session.subscriptions" ->
                client.respond(request, Json.array(client.subscriptions().keySet(), number -> Json.object()
                        .put("subscriptionId", number)));
            case "userDataStream.subscribe.signature" ->
                subscribe(
                        client,
                        request,
                        signed(client, parameters, given, false, notBeforeMs).caller());
            case "userDataStream.subscribe" ->
                client.sessionSubscriptions()
                        .add(subscribe(client, request, checked(client, client.session(), parameters)));
            case "userDataStream.unsubscribe" -> unsubscribe(client, request, parameters);
            default -> execute(client, request, method, parameters, given, notBeforeMs);
        }
    }

    private static void logOn(final ApiClient client, final RequestInfo request, final Signatures.Signed logon) {
        final long nowMs = System.currentTimeMillis();
        if (logon.caller().isSigned() && (logon.time().isLate(nowMs) || Signatures.isAhead(logon.time(), nowMs))) {
            client.onLateLogon(logon.caller(), logon.time());
            throw Signatures.stale();
        }
        client.session(logon.caller());
        client.respond(request, client.status());
    }

    private void execute(
            final ApiClient client,
            final RequestInfo request,
            final String method,
            final Parameters parameters,
            final ObjectNode given,
            final long notBeforeMs) {
        final Operation operation = operations.byMethod(method);
        if (operation == null) {
            throw new ApiException(400, "NOT_FOUND", "This operation is not supported: see /docs/clients");
        }
        if (operation.reducesRisk()) {
            parameters.skipEmpty();
        }
        final Signatures.Signed signed = operation.access() == Access.PUBLIC
                ? null
                : callerOf(client, operation, parameters, given, notBeforeMs);
        final ConnectionOrder order = client.socket().channel().order();
        final Turn turn = begin(client, operation);
        final CompletableFuture<? extends JsonNode> response;
        try {
            response = operations.execute(operation, new Request(parameters, signed, order, turn, command -> {}));
        } catch (final RuntimeException ex) {
            finish(client, turn);
            throw ex;
        }
        final RequestInfo counted =
                operation.access() == Access.TRADE ? request.by(signed.caller().account()) : request;
        if (operation.sendsCommand()) {
            response.whenCompleteAsync(
                    (result, failure) -> {
                        finish(client, turn);
                        onResponse(client, counted, result, failure);
                    },
                    loop);
        } else {
            respondToRead(
                    client,
                    counted,
                    signed == null ? FairPool.PUBLIC : signed.caller().account(),
                    response);
        }
    }

    /** Encodes a large result off the event loop, in the turn of the account's firm. */
    private void respondToRead(
            final ApiClient client,
            final RequestInfo request,
            final long account,
            final CompletableFuture<? extends JsonNode> response) {
        response.thenCompose(result -> LazyJson.isLarge(result)
                        ? core.answers().build(account, () -> client.encode(request, result))
                        : CompletableFuture.completedFuture(client.encode(request, result)))
                .whenCompleteAsync(
                        (frames, failure) -> {
                            if (failure == null) {
                                client.socket().sendFrames(frames);
                            } else {
                                onFailure(client, request, failure);
                            }
                        },
                        loop);
    }

    private Turn begin(final ApiClient client, final Operation operation) {
        if (!operation.sendsCommand()) {
            return Turn.NONE;
        }
        client.socket().beginCommand(operation.reducesRisk());
        return client.socket().channel().commands().nextTurn(core.readWait());
    }

    private static void finish(final ApiClient client, final Turn turn) {
        if (turn != Turn.NONE) {
            turn.close();
            client.socket().endCommand();
        }
    }

    private static void onResponse(
            final ApiClient client, final RequestInfo request, final JsonNode result, final Throwable failure) {
        if (failure == null) {
            client.respond(request, result);
        } else {
            onFailure(client, request, failure);
        }
    }

    private static void onFailure(final ApiClient client, final RequestInfo request, final Throwable failure) {
        final Refusal refusal = Refusal.of(failure);
        if (refusal == null) {
            LOGGER.error("event=spot_api_request_failed", failure);
        }
        client.refuse(request, refusal != null ? refusal : Refusal.of(ApiError.INTERNAL));
    }

    /**
     * Authenticates by signature or by the logged-on session. Session requests get a random signature, and thus a
     * unique request id.
     */
    private Signatures.Signed callerOf(
            final ApiClient client,
            final Operation operation,
            final Parameters parameters,
            final ObjectNode given,
            final long notBeforeMs) {
        final Caller session = operation.reducesRisk() ? client.canceller() : client.session();
        if (given.has("signature") || session == null) {
            return signed(client, parameters, given, operation.reducesRisk(), notBeforeMs);
        }
        final byte[] own = new byte[32];
        random.nextBytes(own);
        return new Signatures.Signed(
                checked(client, session, parameters).with(own),
                Signatures.timeInSession(parameters, operation, notBeforeMs));
    }

    private Signatures.Signed signed(
            final ApiClient client,
            final Parameters parameters,
            final ObjectNode given,
            final boolean mayBeLate,
            final long notBeforeMs) {
        return signatures.check(
                parameters.text("apiKey"),
                parameters,
                SignedParameters.texts(given),
                client.address(),
                mayBeLate,
                notBeforeMs);
    }

    /** Returns the session's caller, consuming apiKey. */
    private Caller checked(final ApiClient client, final Caller session, final Parameters parameters) {
        if (session == null || !session.isSigned() || !core.authenticator().isUnchanged(session)) {
            client.session(null);
            throw new ApiException(401, "INVALID_API_KEY", "log on first: this needs a valid API key");
        }
        final String apiKey = parameters.text("apiKey");
        if (apiKey != null && !apiKey.equals(Long.toUnsignedString(session.apiKeyId()))) {
            throw ApiError.badRequest("MISSING_FIELD", "signature is missing: apiKey is not the session's key");
        }
        return session;
    }

    private int subscribe(final ApiClient client, final RequestInfo request, final Caller caller) {
        if (!caller.mayRead()) {
            throw new ApiException(403, "NOT_PERMITTED", "this API key may not read");
        }
        if (!core.readModel().hasCaughtUp()) {
            throw ApiError.unavailable(
                    "STARTING", "this gateway is catching up with the journal: try again in a moment");
        }
        if (client.listensTo(caller.account())) {
            throw new ApiException(400, "ALREADY_SUBSCRIBED", "this connection is already subscribed to the account");
        }
        client.countFor(caller.account());
        feed.follow(caller.account(), events);
        final int subscription = client.subscribe(caller);
        listeners.computeIfAbsent(caller.account(), account -> new HashSet<>()).add(client);
        client.respond(request, Json.object().put("subscriptionId", subscription));
        return subscription;
    }

    private void unsubscribe(final ApiClient client, final RequestInfo request, final Parameters parameters) {
        final long number = parameters.number("subscriptionId", -1, 0);
        parameters.text("apiKey");
        parameters.skipSigning();
        // A misspelt id would otherwise end every subscription.
        parameters.rejectUnknown();
        for (final Integer subscription : List.copyOf(client.subscriptions().keySet())) {
            if (number < 0 || number == subscription) {
                end(client, subscription);
            }
        }
        client.respond(request, Json.object());
    }

    private void end(final ApiClient client, final Integer subscription) {
        final Caller caller = client.subscriptions().remove(subscription);
        client.sessionSubscriptions().remove(subscription);
        client.releaseIfUnused(caller.account());
        client.onEvent(subscription, new Message(null, UserEvents.event("eventStreamTerminated")));
        forget(caller.account());
    }

    private void forget(final long account) {
        final Set<ApiClient> own = listeners.get(account);
        if (own != null && own.removeIf(client -> !client.listensTo(account)) && own.isEmpty()) {
            listeners.remove(account);
            feed.leave(account, events);
        }
    }

    private void onEvents(final List<UserEvents.Event> happened) {
        for (final UserEvents.Event event : happened) {
            for (final ApiClient client : List.copyOf(listeners.getOrDefault(event.account(), Set.of()))) {
                if (!hasUnchangedKeys(client)) {
                    client.socket().close(ClientSocket.TRY_AGAIN_LATER, "KEY_CHANGED");
                } else if (event.message() != null) {
                    client.onEvent(event.account(), event.message());
                } else {
                    // Events may have been skipped. Disconnect, so that the client reloads its state.
                    client.socket().close(ClientSocket.TRY_AGAIN_LATER, "EVENTS_MISSING");
                }
            }
        }
    }

    private boolean hasUnchangedKeys(final ApiClient client) {
        return client.subscriptions().values().stream().allMatch(core.authenticator()::isUnchanged);
    }
}
