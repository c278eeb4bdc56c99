package io.unidatum.exchange.gateway.protocol.rest;

import io.netty.buffer.Unpooled;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.buffer.BufferInternal;

/**
 * Writes a large body in slices. The event loop compresses and encrypts what is written, so it reads the orders of its
 * other connections between two slices. Confined to the connection's event loop.
 */
final class SlicedBody {
    static final int SLICE_BYTES = 32 * 1024;

    private final Promise<Void> written = Promise.promise();
    private final HttpServerResponse response;
    private final ClientChannel channel;
    private final byte[] bytes;
    private final boolean endsResponse;

    private SlicedBody(
            final HttpServerResponse response,
            final ClientChannel channel,
            final byte[] bytes,
            final boolean endsResponse) {
        this.response = response;
        this.channel = channel;
        this.bytes = bytes;
        this.endsResponse = endsResponse;
    }

    /** Writes a part of a chunked response. */
    static Future<Void> write(final HttpServerResponse response, final ClientChannel channel, final byte[] part) {
        return new SlicedBody(response, channel, part, false).start();
    }

    /** Writes the whole body of a response, whose Content-Length must have been set. */
    static void end(final HttpServerResponse response, final ClientChannel channel, final byte[] body) {
        new SlicedBody(response, channel, body, true).start();
    }

    private Future<Void> start() {
        writeFrom(0);
        return channel.track(written.future(), bytes.length);
    }

    private void writeFrom(final int offset) {
        if (response.closed()) {
            written.fail("the client has gone");
            return;
        }
        final int length = Math.min(SLICE_BYTES, bytes.length - offset);
        final BufferInternal slice = BufferInternal.buffer(Unpooled.wrappedBuffer(bytes, offset, length));
        if (offset + length == bytes.length) {
            (endsResponse ? response.end(slice) : response.write(slice)).onComplete(written);
        } else {
            response.write(slice)
                    .onSuccess(sent -> channel.afterWaitingInput(() -> writeFrom(offset + length)))
                    .onFailure(written::fail);
        }
    }
}
