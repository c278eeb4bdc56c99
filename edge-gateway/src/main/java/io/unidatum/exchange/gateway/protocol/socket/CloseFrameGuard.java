package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.net.impl.VertxHandler;

/**
 * Discards the frames that would follow a WebSocket's Close frame, which browsers treat as a protocol error. A writer
 * on another event loop cannot prevent them: the socket's own loop may echo the client's Close frame between the
 * writer's check and its write.
 */
public final class CloseFrameGuard extends ChannelOutboundHandlerAdapter {
    private boolean isCloseSent;

    private CloseFrameGuard() {}

    /** Guards a connection that has just become a WebSocket. This must be called on its own event loop. */
    public static void install(final HttpConnection connection) {
        final ChannelHandlerContext context =
                ((ConnectionBase) connection).channel().pipeline().context(VertxHandler.class);
        if (context != null) {
            context.pipeline().addBefore(context.name(), null, new CloseFrameGuard());
        }
    }

    @Override
    public void write(final ChannelHandlerContext context, final Object message, final ChannelPromise promise) {
        if (isCloseSent
                && (message instanceof WebSocketFrame || message instanceof ByteBuf frames && frames.isReadable())) {
            ReferenceCountUtil.release(message);
            promise.trySuccess();
            return;
        }
        isCloseSent |= message instanceof CloseWebSocketFrame;
        context.write(message, promise);
    }
}
