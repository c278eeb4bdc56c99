package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A stream and its subscribers. Confined to the event loop. */
abstract class Topic {
    /** The interval between calls of {@link #onTick}. */
    static final long TICK_MS = 100;

    static final int TICKS_PER_SECOND = 10;

    private final String name;
    private final Set<Listener> listeners = new LinkedHashSet<>();

    Topic(final String name) {
        this.name = name;
    }

    final void add(final Listener listener) {
        if (listeners.add(listener)) {
            onJoined(listener);
        }
    }

    /** Removes a listener, and returns true if none remain. */
    final boolean remove(final Listener listener) {
        listeners.remove(listener);
        return listeners.isEmpty();
    }

    /** Sends a message to all listeners. */
    final void publish(final JsonNode json) {
        publishAll(List.of(json));
    }

    /** Sends several messages to all listeners, with one write for each listener. */
    final void publishAll(final List<JsonNode> messages) {
        final StreamBroadcast broadcast = new StreamBroadcast(
                messages.stream().map(json -> new Message(name, json)).toList());
        // Sending may close a socket, and so end its subscriptions.
        for (final Listener listener : List.copyOf(listeners)) {
            listener.send(broadcast);
        }
    }

    final void publishTo(final Listener listener, final JsonNode json) {
        listener.send(new StreamBroadcast(List.of(new Message(name, json))));
    }

    /** Called when a listener subscribes. */
    void onJoined(final Listener listener) {}

    /** Called every {@link #TICK_MS} ms. */
    void onTick(final long tick) {}

    /** Releases the topic's resources once it has no listeners. */
    void close() {}

    static ObjectNode event(final String type, final InstrumentInfo instrument) {
        return Json.object()
                .put("e", type)
                .<ObjectNode>set("E", Timestamp.now())
                .put("s", instrument.compactSymbol());
    }

    /** A recipient of a stream's messages. */
    interface Listener {
        void send(StreamBroadcast broadcast);
    }
}
