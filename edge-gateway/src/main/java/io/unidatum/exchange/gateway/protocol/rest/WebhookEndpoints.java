package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.Fields;
import io.unidatum.exchange.gateway.core.webhook.Deliveries;
import io.unidatum.exchange.gateway.core.webhook.Webhooks;
import io.unidatum.exchange.runtime.WebhookUrl;
import io.vertx.core.http.HttpMethod;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Webhooks over REST: for customers under {@code /api/v1/account/webhooks}, and for the exchange's senders. */
public final class WebhookEndpoints {
    /** Disables webhooks. Used if the senders' secret is not configured. */
    public static final WebhookEndpoints OFF = new WebhookEndpoints(null, null, "", false);

    /** The path prefix of the senders' routes, which are not part of the public API. */
    static final String SENDER = "/webhook-sender/";

    private static final String FROM = "from_sequence";
    private static final KnownNames REGISTRATION = KnownNames.of("url", "events", FROM);
    private static final KnownNames REPLAY = KnownNames.of(FROM);
    private static final int MAX_ERROR_LENGTH = 400;

    private final Webhooks webhooks;
    private final Deliveries deliveries;
    private final byte[] senderAuthorization;
    private final boolean isDevelopment;

    public WebhookEndpoints(
            final Webhooks webhooks, final Deliveries deliveries, final String secret, final boolean isDevelopment) {
        this.webhooks = webhooks;
        this.deliveries = deliveries;
        this.senderAuthorization = ("Bearer " + secret).getBytes(StandardCharsets.UTF_8);
        this.isDevelopment = isDevelopment;
    }

    List<Route> routes() {
        final String all = "/api/v1/account/webhooks";
        final String one = all + "/:id";
        return List.of(
                route(HttpMethod.POST, all, this::register).withBody(REGISTRATION),
                route(HttpMethod.GET, all, request -> webhooks.list(
                                request.reader().account())
                        .thenApply(Reply::ok)),
                route(HttpMethod.DELETE, one, request -> change(request, webhooks::delete)),
                route(HttpMethod.POST, one + "/pause", request -> change(request, webhooks::pause)),
                route(HttpMethod.POST, one + "/resume", request -> change(request, webhooks::resume)),
                route(HttpMethod.POST, one + "/test", request -> change(request, webhooks::test)),
                route(HttpMethod.POST, one + "/replay", this::replay).withBody(REPLAY),
                // Unknown fields are ignored, so that a newer sender works with an older gateway.
                route(HttpMethod.POST, SENDER + "claim", this::claim).withBody(KnownNames.of()),
                route(HttpMethod.POST, SENDER + "report", this::report).withBody(KnownNames.of()));
    }

    private Route route(final HttpMethod method, final String path, final Endpoint endpoint) {
        final Endpoint ifEnabled = request -> {
            if (webhooks == null) {
                throw new ApiException(404, "WEBHOOKS_OFF", "this exchange has not switched on webhooks");
            }
            return endpoint.serve(request);
        };
        return new Route(method, path, ifEnabled).withoutCommand();
    }

    private CompletableFuture<Reply> register(final ApiRequest request) {
        final Caller caller = owner(request);
        final ObjectNode json = request.json();
        REGISTRATION.rejectUnknown(json);
        final String url = Fields.requiredText(json, "url").strip();
        try {
            WebhookUrl.parse(url, isDevelopment);
        } catch (final IllegalArgumentException ex) {
            throw ApiError.badRequest("INVALID_WEBHOOK_URL", ex.getMessage());
        }
        return webhooks.register(
                        caller,
                        request.origin(Access.TRADE).requestId(),
                        url,
                        events(json),
                        number(json, FROM, Long.MAX_VALUE))
                .thenApply(webhook -> new Reply(HttpURLConnection.HTTP_CREATED, webhook, false, 0));
    }

    private CompletableFuture<Reply> replay(final ApiRequest request) {
        return change(request, (caller, id) -> {
            final ObjectNode json = request.json();
            REPLAY.rejectUnknown(json);
            if (!json.hasNonNull(FROM)) {
                throw ApiError.missing(FROM);
            }
            return webhooks.replay(caller, id, number(json, FROM, 0));
        });
    }

    private static CompletableFuture<Reply> change(
            final ApiRequest request, final BiFunction<Caller, Long, CompletableFuture<ObjectNode>> change) {
        return change.apply(owner(request), request.idInPath("id", "INVALID_PARAMETER", "a webhook id"))
                .thenApply(Reply::ok);
    }

    /** Requires both permissions: a webhook reads account data, and a read-only key must not change settings. */
    private static Caller owner(final ApiRequest request) {
        final Caller caller = Access.TRADE.require(request.reader());
        if (caller.key() != null && request.header("X-Signature") == null) {
            throw new ApiException(
                    403, "NOT_PERMITTED", "a webhook lasts as long as its API key: use a key, not a browser session");
        }
        return caller;
    }

    private static List<String> events(final ObjectNode json) {
        if (!json.hasNonNull("events")) {
            return Webhooks.DEFAULT_EVENTS;
        }
        final JsonNode given = json.get("events");
        final List<String> events = new ArrayList<>();
        given.forEach(event -> events.add(event.asText()));
        if (!given.isArray() || events.isEmpty() || !Webhooks.EVENTS.containsAll(events)) {
            throw ApiError.badRequest("INVALID_FIELD", "events must be a list with some of " + Webhooks.EVENTS);
        }
        return Webhooks.EVENTS.stream().filter(events::contains).toList();
    }

    private CompletableFuture<Reply> claim(final ApiRequest request) {
        final ObjectNode json = fromSender(request);
        if (Fields.flag(json, "allows_localhost") && !isDevelopment) {
            throw new ApiException(
                    403, "NOT_PERMITTED", "WEBHOOKS_ALLOW_LOCALHOST is for development only: start without it");
        }
        return deliveries.claim(number(json, "limit", 1)).thenApply(Reply::ok);
    }

    private CompletableFuture<Reply> report(final ApiRequest request) {
        final ObjectNode json = fromSender(request);
        final long id = number(json, "webhook_id", 0);
        final long lease = number(json, "lease", 0);
        final CompletableFuture<Boolean> isLeased = json.has("delivered")
                ? deliveries.onDelivered(id, lease, text(json, "delivered"), number(json, "position", 0))
                : deliveries
                        .onEnded(
                                id,
                                lease,
                                json.has("error") ? text(json, "error") : null,
                                number(json, "status", 0) == HttpURLConnection.HTTP_GONE,
                                number(json, "retry_after_s", 0))
                        .thenApply(ended -> false);
        return isLeased.thenApply(leased -> Reply.ok(Json.object().put("leased", leased)));
    }

    private ObjectNode fromSender(final ApiRequest request) {
        final String given = request.header("Authorization");
        if (given == null || !MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), senderAuthorization)) {
            throw new ApiException(401, "INVALID_CREDENTIALS", "the sender's secret is wrong: see WEBHOOKS_SECRET");
        }
        return request.json();
    }

    private static long number(final ObjectNode json, final String field, final long absent) {
        return Fields.number(json, field, absent, 0, Long.MAX_VALUE, "INVALID_FIELD");
    }

    private static String text(final ObjectNode json, final String field) {
        final String text = Fields.requiredText(json, field).replaceAll("\\p{Cntrl}", " ");
        return text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
    }
}
