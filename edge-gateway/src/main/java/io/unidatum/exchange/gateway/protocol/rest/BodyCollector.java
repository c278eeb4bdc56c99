package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Consumer;

/**
 * Collects a raw request body within size and time limits, ignoring its content type. Vert.x's own handler would parse
 * a body sent with curl's default content type as a form.
 */
final class BodyCollector {
    static final long DEADLINE_MS = 10_000;

    private final Timeouts timeouts;
    private final int maxBytes;
    private final Consumer<byte[]> onBody;
    private final Consumer<ApiError> onFailure;
    private final Buffer buffer = Buffer.buffer();
    private Timeouts.Timeout timeout;
    private ClientChannel channel;
    private boolean done;

    /** Exactly one of the callbacks is called, once. {@code timeouts} must have the duration {@link #DEADLINE_MS}. */
    BodyCollector(
            final Timeouts timeouts,
            final int maxBytes,
            final Consumer<byte[]> onBody,
            final Consumer<ApiError> onFailure) {
        this.timeouts = timeouts;
        this.maxBytes = maxBytes;
        this.onBody = onBody;
        this.onFailure = onFailure;
    }

    void collect(final HttpServerRequest request) {
        channel = ClientChannel.of(request.connection());
        timeout = timeouts.begin(() ->
                fail(new ApiError(408, "REQUEST_TIMEOUT", "the body did not arrive in 10 s: send the request again")));
        request.exceptionHandler(ex -> fail(new ApiError(400, "REQUEST_BROKEN", "the request was cut off")));
        request.handler(this::add);
        request.endHandler(ended -> end());
    }

    private void add(final Buffer piece) {
        if (!done && buffer.length() + piece.length() > maxBytes) {
            fail(new ApiError(413, "BODY_TOO_LARGE", "a body can have " + maxBytes + " bytes at most"));
        } else if (!done) {
            buffer.appendBuffer(piece);
            channel.charge(piece.length());
        }
    }

    private void end() {
        if (!done) {
            done = true;
            timeout.cancel();
            channel.charge(-buffer.length());
            onBody.accept(buffer.getBytes());
        }
    }

    private void fail(final ApiError error) {
        if (!done) {
            done = true;
            timeout.cancel();
            channel.charge(-buffer.length());
            onFailure.accept(error);
        }
    }
}
