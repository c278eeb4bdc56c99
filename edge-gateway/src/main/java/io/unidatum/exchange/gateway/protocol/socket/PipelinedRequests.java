package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;

/**
 * Tells the {@link InputAge} of an HTTP/1.1 connection about pipelined requests. Vert.x serves them one at a time, and
 * does not reveal how long each has waited.
 */
final class PipelinedRequests extends ChannelDuplexHandler {
    private final InputAge age;
    private int unanswered;
    private int inThisRead;
    private long servedSinceNs;

    PipelinedRequests(final InputAge age) {
        this.age = age;
    }

    @Override
    public void channelRead(final ChannelHandlerContext ctx, final Object message) {
        if (message instanceof LastHttpContent) {
            if (unanswered > 0 || inThisRead > 0) {
                age.onPipelining();
            }
            if (unanswered == 0) {
                servedSinceNs = System.nanoTime();
            }
            unanswered++;
            inThisRead++;
        }
        ctx.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext ctx) {
        inThisRead = 0;
        ctx.fireChannelReadComplete();
    }

    @Override
    public void write(final ChannelHandlerContext ctx, final Object message, final ChannelPromise promise) {
        final boolean isInterim = message instanceof HttpResponse response
                && response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
        if (message instanceof LastHttpContent && !isInterim && --unanswered > 0) {
            final long nowNs = System.nanoTime();
            age.onWaited(nowNs - servedSinceNs);
            servedSinceNs = nowNs;
        }
        ctx.write(message, promise);
    }
}
