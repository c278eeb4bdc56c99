package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Carries messages from the read model's thread to the hub's event loop. Whatever arrives while the loop is busy is
 * published as one batch, so a burst costs each subscriber fewer messages rather than more. The read model's flow
 * control bounds the queue.
 */
public final class HubInbox implements Consumer<List<FeedMessage>> {
    private final Consumer<List<FeedMessage>> hub;
    private final Executor loop;
    private List<FeedMessage> waiting = new ArrayList<>();

    /** {@code hub} is called on {@code loop}. */
    public HubInbox(final Consumer<List<FeedMessage>> hub, final Executor loop) {
        this.hub = hub;
        this.loop = loop;
    }

    @Override
    public void accept(final List<FeedMessage> messages) {
        if (add(messages)) {
            loop.execute(() -> hub.accept(takeBatch()));
        }
    }

    /** Adds messages, and returns whether they begin a new batch. */
    private synchronized boolean add(final List<FeedMessage> messages) {
        final boolean wasEmpty = waiting.isEmpty();
        return waiting.addAll(messages) && wasEmpty;
    }

    private synchronized List<FeedMessage> takeBatch() {
        final List<FeedMessage> batch = waiting;
        waiting = new ArrayList<>();
        return batch;
    }
}
