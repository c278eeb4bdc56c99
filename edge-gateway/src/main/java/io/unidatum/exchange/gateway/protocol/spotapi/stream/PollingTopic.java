package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** A stream that polls the history periodically, with at most one query in flight. Confined to the event loop. */
abstract class PollingTopic<T> extends Topic {
    /** Limit across all streams, so that they cannot fill the history queue that other requests share. */
    private static final int MAX_IN_FLIGHT = 16;

    private static final AtomicInteger IN_FLIGHT = new AtomicInteger();

    private final int ticks;
    private final int offset;
    private final Executor loop;
    private boolean isPolling;
    private boolean isDeferred;

    PollingTopic(final String name, final int ticks, final Executor loop) {
        super(name);
        this.ticks = ticks;
        this.offset = Math.floorMod(name.hashCode(), ticks);
        this.loop = loop;
    }

    abstract CompletableFuture<T> fetch();

    abstract void onResult(T response);

    @Override
    final void onTick(final long tick) {
        if (isDeferred || tick % ticks == offset) {
            poll();
        }
    }

    final void poll() {
        isDeferred = !isPolling && IN_FLIGHT.get() >= MAX_IN_FLIGHT;
        if (!isPolling && !isDeferred) {
            isPolling = true;
            IN_FLIGHT.incrementAndGet();
            fetch().whenCompleteAsync(
                            (response, failure) -> {
                                isPolling = false;
                                IN_FLIGHT.decrementAndGet();
                                // Ignore failures during a database outage. The next successful poll catches up.
                                if (failure == null) {
                                    onResult(response);
                                }
                            },
                            loop);
        }
    }
}
