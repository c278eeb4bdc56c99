package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.Market;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The streams that have subscribers. Their timer runs only while there is at least one. Confined to the event loop. */
public final class Streams {
    private final TopicFactory factory;
    private final Map<String, Topic> topics = new HashMap<>();
    private long timer;
    private long tick;

    public Streams(final Core core) {
        factory = new TopicFactory(core);
        core.markets().hub().listen(this::onMessage);
    }

    /** Whether a stream exists. The name must have been normalised by {@link TopicFactory#normal}. */
    boolean has(final String name) {
        if (topics.containsKey(name)) {
            return true;
        }
        final Topic topic = factory.make(name);
        if (topic != null) {
            topic.close();
        }
        return topic != null;
    }

    /** Subscribes a listener to a stream, whose name must be valid. */
    void add(final String name, final Topic.Listener listener) {
        if (topics.isEmpty()) {
            timer = Vertx.currentContext().owner().setPeriodic(Topic.TICK_MS, id -> onTick());
        }
        topics.computeIfAbsent(name, factory::make).add(listener);
    }

    void remove(final String name, final Topic.Listener listener) {
        final Topic topic = topics.get(name);
        if (topic != null && topic.remove(listener)) {
            topics.remove(name);
            topic.close();
            if (topics.isEmpty()) {
                Vertx.currentContext().owner().cancelTimer(timer);
            }
        }
    }

    private void onMessage(final Market market, final FeedMessage message) {
        if (!topics.isEmpty()) {
            List.copyOf(topics.values()).forEach(topic -> topic.onMessage(market, message));
        }
    }

    private void onTick() {
        tick++;
        List.copyOf(topics.values()).forEach(topic -> topic.onTick(tick));
    }
}
