package io.unidatum.exchange.gateway;

import io.netty.channel.EventLoopGroup;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** Gives access to the individual event loops, which the public API of Vert.x hides. */
final class EventLoops {
    private EventLoops() {}

    static List<Executor> of(final Vertx vertx) {
        final List<Executor> loops = new ArrayList<>();
        group(vertx).forEach(loops::add);
        return loops;
    }

    /**
     * Selects the loop for the next verticle. Vert.x hands out event loops in turn, and not only to verticles, so two
     * ports could otherwise share a loop while another loop stays idle.
     */
    static void skipTo(final Vertx vertx, final int index) {
        final EventLoopGroup group = group(vertx);
        final List<Executor> loops = of(vertx);
        final int upcoming = loops.indexOf(group.next()) + 1;
        for (int i = 0; i < Math.floorMod(index - upcoming, loops.size()); i++) {
            group.next();
        }
    }

    private static EventLoopGroup group(final Vertx vertx) {
        return ((VertxInternal) vertx).nettyEventLoopGroup();
    }
}
