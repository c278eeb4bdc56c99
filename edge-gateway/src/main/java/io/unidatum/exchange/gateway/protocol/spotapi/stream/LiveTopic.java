package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.ArrayList;
import java.util.List;

/** A stream that follows one market's messages, and publishes after each batch of them instead of on a timer. */
abstract class LiveTopic extends Topic {
    private final List<JsonNode> collected = new ArrayList<>();
    private final InstrumentInfo instrument;

    LiveTopic(final String name, final InstrumentInfo instrument) {
        super(name);
        this.instrument = instrument;
    }

    final InstrumentInfo instrument() {
        return instrument;
    }

    /** Keeps a message until the end of the batch. */
    final void collect(final JsonNode json) {
        collected.add(json);
    }

    /** Called after a message has been applied to the market. It must not send. */
    void onMessage(final FeedMessage message) {}

    /** Called after a batch that had messages for the market. */
    void onBatchEnd() {
        if (!collected.isEmpty()) {
            publishAll(collected);
            collected.clear();
        }
    }
}
