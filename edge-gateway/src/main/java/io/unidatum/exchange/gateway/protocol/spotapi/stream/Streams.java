package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.market.FeedListener;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The streams that have subscribers. Their timer runs only while there is at least one. Confined to the event loop. */
public final class Streams implements FeedListener {
    private final TopicFactory factory;
    private final Map<String, Topic> topics = new HashMap<>();
    private final Map<Integer, Set<LiveTopic>> liveByMarket = new HashMap<>();
    private final Set<LiveTopic> touched = new LinkedHashSet<>();
    private long timer;
    private long tick;

    public Streams(final Core core) {
        factory = new TopicFactory(core);
        core.markets().hub().listen(this);
    }

    /** Explains why a request that names this stream must be refused as a whole, or returns null. */
    String obstacle(final String name) {
        return factory.obstacle(name);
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
        final Topic topic = topics.computeIfAbsent(name, factory::make);
        if (topic instanceof LiveTopic live) {
            liveTopics(live.instrument().instrumentId()).add(live);
        }
        topic.add(listener);
    }

    void remove(final String name, final Topic.Listener listener) {
        final Topic topic = topics.get(name);
        if (topic != null && topic.remove(listener)) {
            topics.remove(name);
            if (topic instanceof LiveTopic live) {
                liveTopics(live.instrument().instrumentId()).remove(live);
            }
            topic.close();
            if (topics.isEmpty()) {
                Vertx.currentContext().owner().cancelTimer(timer);
            }
        }
    }

    @Override
    public void on(final LiveMarket market, final FeedMessage message) {
        for (final LiveTopic topic : liveTopics(message.instrumentId())) {
            topic.onMessage(message);
            touched.add(topic);
        }
    }

    @Override
    public void onBatchEnd() {
        touched.forEach(LiveTopic::onBatchEnd);
        touched.clear();
    }

    private Set<LiveTopic> liveTopics(final int instrumentId) {
        return liveByMarket.computeIfAbsent(instrumentId, id -> new LinkedHashSet<>());
    }

    private void onTick() {
        tick++;
        List.copyOf(topics.values()).forEach(topic -> topic.onTick(tick));
    }
}
