package io.unidatum.exchange.gateway.protocol.rest;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.Credentials;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.OrderAdmission;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.protocol.json.RequestSignatures;
import io.unidatum.exchange.gateway.protocol.people.SessionCookie;
import io.unidatum.exchange.gateway.protocol.socket.ClientAddress;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;

/**
 * Refuses excess orders before they reach the router. There, a refusal costs the event loop nearly as much as an order,
 * so refusals would displace the orders that the exchange can take.
 *
 * <p>This is only a shortcut for a program's plain {@code POST /api/v1/orders}: {@link OrderAdmission} still decides,
 * and the response is the one that {@link RestVerticle} would send. These refusals are counted in the metrics, but
 * neither traced nor logged. Thread safe.
 */
record EarlyRefusals(Authenticator authenticator, OrderRateLimit rateLimit, RestLoad load, RequestMetrics metrics) {
    private static final String PATH = "/api/v1/orders";
    private static final ApiError ERROR = OrderAdmission.OVERLOAD.error();
    private static final String ID_PLACEHOLDER = "REQUEST-ID";
    private static final String[] BODY_AROUND_ID =
            Json.text(ERROR.toJson(ID_PLACEHOLDER)).split(ID_PLACEHOLDER);

    /** Whether a request with these headers may be an excess order that needs no special treatment. */
    boolean isCandidate(final HttpRequest request) {
        final HttpHeaders headers = request.headers();
        return load.isShedding()
                && request.decoderResult().isSuccess()
                && HttpMethod.POST.equals(request.method())
                && PATH.equals(request.uri())
                && HttpVersion.HTTP_1_1.equals(request.protocolVersion())
                && HttpUtil.isKeepAlive(request)
                && !headers.contains(HttpHeaderNames.ORIGIN)
                && !headers.contains(HttpHeaderNames.EXPECT)
                && !headers.contains(SessionCookie.ACCOUNT_HEADER);
    }

    /** Returns the complete HTTP response that refuses a candidate, or null if the router must handle it. */
    String response(final HttpRequest request, final ByteBuf body, final SocketAddress peer) {
        final long startNs = System.nanoTime();
        // Vert.x's decoder creates headers that implement both its own interface and Netty's.
        final MultiMap headers = (MultiMap) request.headers();
        final CommandOrigin origin;
        try {
            origin = origin(headers, ByteBufUtil.getBytes(body), peer);
        } catch (final ApiException reportedByRouter) {
            return null;
        }
        if (!load.admission.isExcess(origin)) {
            return null;
        }

        metrics.onReject(ERROR.code());
        metrics.onResponse(HttpMethod.POST.name(), ERROR.status(), System.nanoTime() - startNs);
        final String requestId = ResponseHeaders.requestId(headers);
        final String json = BODY_AROUND_ID[0] + requestId + BODY_AROUND_ID[1];
        return "HTTP/1.1 503 Service Unavailable\r\n"
                + ResponseHeaders.lines(requestId, rateLimit.left(origin.account()))
                + "Retry-After: " + ERROR.retryAfterSeconds() + "\r\n"
                + "content-length: " + json.length() + "\r\n\r\n"
                + json;
    }

    private CommandOrigin origin(final MultiMap headers, final byte[] body, final SocketAddress peer) {
        final String key = GatewayRequestId.checkKey(headers.get("Idempotency-Key"));
        final Credentials credentials =
                SessionCookie.credentials(headers, null).from(ClientAddress.of(headers, peer, authenticator));
        final Caller caller = Access.TRADE.require(
                RequestSignatures.authenticate(authenticator, credentials, HttpMethod.POST.name(), PATH, key, body));
        return new CommandOrigin(caller, GatewayRequestId.of(caller, key), 0);
    }
}
