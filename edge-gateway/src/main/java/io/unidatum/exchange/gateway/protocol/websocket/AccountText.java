package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.socket.WebSocketFrames;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** A JSON message for an account's subscribers. Immutable. */
public interface AccountText {
    String json();

    /** Returns the approximate memory footprint in bytes. */
    int size();

    /** Returns the cost of serialising it, as {@link io.unidatum.exchange.gateway.api.LazyJson} counts it. */
    int rows();

    /** Whether it must be left out because an earlier message has its content. This may cost as much as that one. */
    default boolean isRedundant() {
        return false;
    }

    /** Encodes texts as WebSocket frames. */
    static byte[] frames(final List<AccountText> texts) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (final AccountText text : texts) {
            if (!text.isRedundant()) {
                bytes.writeBytes(WebSocketFrames.text(text.json()));
            }
        }
        return bytes.toByteArray();
    }

    /** Whether texts are too many or too large to be encoded on the event loop. */
    static boolean areLarge(final List<AccountText> texts) {
        return texts.size() > LazyJson.SMALL_ROWS
                || texts.stream().mapToInt(AccountText::rows).sum() > LazyJson.SMALL_ROWS;
    }

    static AccountText of(final ObjectNode json) {
        return new Written(Json.text(json));
    }

    /** A message that is already serialised. */
    record Written(String json) implements AccountText {
        @Override
        public int size() {
            return json.length();
        }

        @Override
        public int rows() {
            return 1;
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
            return sizeOf(order);
        }

        @Override
        public int rows() {
            return order.rows();
        }

        static int sizeOf(final OrderRecord order) {
            return RECORD_BYTES + REFERENCE_BYTES * order.fills().size();
        }
    }
}
