package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.handler.timeout.IdleStateEvent;

/** Keeps a connection open until its waiting input has been read, because that may include cancels. */
final class UnreadInputGuard extends ChannelInboundHandlerAdapter {
    private final ClientChannel client;

    UnreadInputGuard(final ClientChannel client) {
        this.client = client;
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext ctx, final Object event) {
        if (event instanceof ChannelOutputShutdownEvent) {
            client.onOutputLost();
        }
        // After a stall, overdue timers can run before the sockets are read. The idle timer fires again later.
        if (!(event instanceof IdleStateEvent && client.inputAge().isAfterStall())) {
            ctx.fireUserEventTriggered(event);
        }
    }
}
