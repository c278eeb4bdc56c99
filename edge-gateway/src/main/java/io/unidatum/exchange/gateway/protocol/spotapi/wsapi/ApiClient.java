package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.protocol.socket.WebSocketFrames;
import io.unidatum.exchange.gateway.protocol.spotapi.Refusal;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.ClientSocket;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.Message;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The session and account subscriptions of one WebSocket API client. Confined to the event loop. */
final class ApiClient {
    private final Map<Integer, Caller> subscriptions = new LinkedHashMap<>();
    private final Set<Integer> sessionSubscriptions = new HashSet<>();
    private final Timestamp connected = Timestamp.now();
    private final String address;
    private final boolean returnsLimits;
    private final Core core;
    private ClientSocket socket;
    private Caller session;
    private Caller lateSession;
    private Timestamp authorized;
    private int nextSubscription;

    ApiClient(final String address, final boolean returnsLimits, final Core core) {
        this.address = address;
        this.returnsLimits = returnsLimits;
        this.core = core;
    }

    String address() {
        return address;
    }

    /** Whether responses include rate limit usage by default. */
    boolean returnsLimits() {
        return returnsLimits;
    }

    void socket(final ClientSocket own) {
        socket = own;
    }

    ClientSocket socket() {
        return socket;
    }

    /** Returns the logged-on caller, or null. */
    Caller session() {
        return session;
    }

    void session(final Caller caller) {
        final Caller previous = session;
        if (caller != null) {
            countFor(caller.account());
        }
        session = caller;
        lateSession = null;
        authorized = Timestamp.now();
        if (previous != null) {
            releaseIfUnused(previous.account());
        }
    }

    /** Returns the caller for cancels: the logged-on one, else the signer of a logon that came too late, or null. */
    Caller canceller() {
        return session != null ? session : lateSession;
    }

    /**
     * Lets the cancels behind a stale logon pass. Its signature fits any connection, so it counts only on one that was
     * already open while the logon was valid. A captured logon thus gives no right that it did not give then.
     */
    void onLateLogon(final Caller signer, final RequestTime time) {
        if (!time.isLate(connected.longValue())) {
            lateSession = signer;
        }
    }

    /** Counts the socket towards an account's limit, and throws if that is reached. */
    void countFor(final long account) {
        socket.channel().webSocket().addAccount(account);
    }

    /** Stops counting the socket for an account, unless its session or a subscription still belongs to it. */
    void releaseIfUnused(final long account) {
        if (!listensTo(account) && (session == null || session.account() != account)) {
            socket.channel().webSocket().removeAccount(account);
        }
    }

    /** Returns the subscribed accounts by subscription id. */
    Map<Integer, Caller> subscriptions() {
        return subscriptions;
    }

    boolean listensTo(final long account) {
        return subscriptions.values().stream().anyMatch(caller -> caller.account() == account);
    }

    int subscribe(final Caller caller) {
        subscriptions.put(nextSubscription, caller);
        return nextSubscription++;
    }

    /** Returns the ids of the subscriptions that were made through a logon and end at logout. */
    Set<Integer> sessionSubscriptions() {
        return sessionSubscriptions;
    }

    void onEvent(final long account, final Message event) {
        for (final Map.Entry<Integer, Caller> subscription :
                Map.copyOf(subscriptions).entrySet()) {
            if (subscription.getValue().account() == account) {
                onEvent(subscription.getKey(), event);
            }
        }
    }

    void onEvent(final int subscription, final Message event) {
        socket.send("{\"subscriptionId\":" + subscription + ",\"event\":" + event.text(socket.inMicroseconds()) + "}");
    }

    ObjectNode status() {
        return Json.object()
                .put("apiKey", session == null ? null : Long.toUnsignedString(session.apiKeyId()))
                .<ObjectNode>set("authorizedSince", session == null ? null : authorized)
                .<ObjectNode>set("connectedSince", connected)
                .put("returnRateLimits", returnsLimits)
                .<ObjectNode>set("serverTime", Timestamp.now())
                .put("userDataStream", !subscriptions.isEmpty());
    }

    void respond(final RequestInfo request, final JsonNode result) {
        socket.send(response(request, result));
    }

    /** Returns the frames of a response. May be called from any thread. */
    byte[] encode(final RequestInfo request, final JsonNode result) {
        return WebSocketFrames.text(socket.textOf(response(request, result)));
    }

    private ObjectNode response(final RequestInfo request, final JsonNode result) {
        final ObjectNode json = request.response(200);
        json.set("result", result);
        request.putLimits(json, core);
        return json;
    }

    void refuse(final RequestInfo request, final Refusal refusal) {
        final ObjectNode json = request.response(refusal.status());
        final ObjectNode error = refusal.toJson();
        if (refusal.status() == 429) {
            final long retryMs = System.currentTimeMillis() + 1_000L * refusal.retryAfterSeconds();
            error.putObject("data")
                    .<ObjectNode>set("serverTime", Timestamp.now())
                    .set("retryAfter", Timestamp.of(TimeUnit.MILLISECONDS.toNanos(retryMs)));
        }
        json.set("error", error);
        request.putLimits(json, core);
        socket.send(json);
    }
}
