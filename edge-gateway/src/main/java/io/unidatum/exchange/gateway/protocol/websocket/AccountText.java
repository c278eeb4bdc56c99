package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.view.OrderRecord;

/** A JSON message for an account's subscribers. Immutable. */
public interface AccountText {
    String json();

    /** Returns the approximate memory footprint in bytes. */
    int size();

    static AccountText of(final ObjectNode json) {
        return new Written(Json.text(json));
    }

    /** A message that is already serialised. */
    record Written(String json) implements AccountText {
        @Override
        public int size() {
            return json.length();
        }
    }

    /** An order event. It repeats all of the order's fills, so it is serialised only when sent. */
    record OfOrder(long sequence, OrderRecord order) implements AccountText {
        private static final int RECORD_BYTES = 400;
        private static final int REFERENCE_BYTES = 4;

        @Override
        public String json() {
            return Json.text(
                    AccountStreams.event("order", order.account(), sequence).set("order", order.toJson()));
        }

        @Override
        public int size() {
            return RECORD_BYTES + REFERENCE_BYTES * order.fills().size();
        }
    }
}
