package io.unidatum.exchange.gateway.websocket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.view.OrderRecord;

/** JSON that an account's listeners are sent. Immutable. */
public interface AccountText {
    String json();

    /** What it takes in memory until it is sent, in bytes, roughly. */
    int size();

    static AccountText of(final ObjectNode json) {
        return new Written(Json.text(json));
    }

    /** A text that is there already. */
    record Written(String json) implements AccountText {
        @Override
        public int size() {
            return json.length();
        }
    }

    /** An order after an event. Each event repeats all of the order's fills, so it is written only when it is sent. */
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
