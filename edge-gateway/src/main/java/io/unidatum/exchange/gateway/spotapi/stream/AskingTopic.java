package io.unidatum.exchange.gateway.spotapi.stream;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** A stream that polls the history periodically, with at most one query in flight. Confined to the event loop. */
abstract class AskingTopic<T> extends Topic {
    /** Limit across all streams, so that they cannot fill the history queue that other requests share. */
    private static final int MOST_AT_ONCE = 16;

    private static final AtomicInteger UNDER_WAY = new AtomicInteger();

    private final int ticks;
    private final int offset;
    private final Executor loop;
    private boolean isAsking;
    private boolean isPutOff;

    AskingTopic(final String name, final int ticks, final Executor loop) {
        super(name);
        this.ticks = ticks;
        this.offset = Math.floorMod(name.hashCode(), ticks);
        this.loop = loop;
    }

    abstract CompletableFuture<T> question();

    abstract void onAnswer(T answer);

    @Override
    final void onTick(final long tick) {
        if (isPutOff || tick % ticks == offset) {
            ask();
        }
    }

    final void ask() {
        isPutOff = !isAsking && UNDER_WAY.get() >= MOST_AT_ONCE;
        if (!isAsking && !isPutOff) {
            isAsking = true;
            UNDER_WAY.incrementAndGet();
            question()
                    .whenCompleteAsync(
                            (answer, failure) -> {
                                isAsking = false;
                                UNDER_WAY.decrementAndGet();
                                // Ignore failures during a database outage. The next successful poll catches up.
                                if (failure == null) {
                                    onAnswer(answer);
                                }
                            },
                            loop);
        }
    }
}
