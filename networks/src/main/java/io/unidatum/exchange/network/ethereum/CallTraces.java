package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.unidatum.exchange.network.NodeException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which calls of a block's transactions carried ether that stayed where it went, from what nodes call a {@code
 * callTracer}. A call counts only if neither it nor any call around it failed: what is inside a failed one never
 * happened, although it shows no error of its own.
 */
final class CallTraces {
    /** Other calls name a value too, but run in the caller's own account. */
    private static final Set<String> CARRIERS = Set.of("CALL", "CREATE", "CREATE2", "SELFDESTRUCT");

    private CallTraces() {}

    /** A call that moved ether. */
    record Call(String from, String to, String value) {}

    /** Reads the traces of a block, by transaction; those that the node could not trace are missing. */
    static Map<String, List<Call>> ofBlock(final JsonParser parser) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            throw new NodeException("the node has no traces of a block");
        }
        final Map<String, List<Call>> traces = new HashMap<>();
        while (parser.nextToken() == JsonToken.START_OBJECT) {
            final Frame transaction = frame(parser);
            if (transaction.error == null && !transaction.calls.isEmpty()) {
                traces.put(transaction.id, carriers(transaction.calls.get(0)));
            }
        }
        return traces;
    }

    static List<Call> ofTransaction(final JsonParser parser) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new NodeException("the node has no trace of a transaction");
        }
        return carriers(frame(parser));
    }

    /** Frames are kept in a list of their own, not on this thread's stack: anybody can make calls a thousand deep. */
    private static Frame frame(final JsonParser parser) throws IOException {
        final Frame first = new Frame();
        final Deque<Frame> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            final JsonToken token = parser.nextToken();
            if (token == JsonToken.START_OBJECT) {
                final Frame frame = new Frame();
                open.element().calls.add(frame);
                open.push(frame);
            } else if (token == JsonToken.END_OBJECT) {
                open.pop();
            } else if (token == JsonToken.FIELD_NAME) {
                open.element().take(parser);
            }
        }
        return first;
    }

    private static List<Call> carriers(final Frame first) {
        final List<Call> carriers = new ArrayList<>();
        final Deque<Frame> rest = new ArrayDeque<>(List.of(first));
        while (!rest.isEmpty()) {
            final Frame call = rest.pop();
            if (call.error == null) {
                if (call.to != null && call.value != null && CARRIERS.contains(String.valueOf(call.type))) {
                    carriers.add(new Call(call.from, call.to, call.value));
                }
                rest.addAll(call.calls);
            }
        }
        return carriers;
    }

    /** A call, or what is around a transaction's first one. */
    private static final class Frame {
        private final List<Frame> calls = new ArrayList<>(1);
        private String id;
        private String type;
        private String from;
        private String to;
        private String value;
        private String error;

        void take(final JsonParser parser) throws IOException {
            final String field = parser.currentName();
            if ("calls".equals(field) || "result".equals(field)) {
                return;
            }
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                return;
            }
            switch (field) {
                case "txHash" -> id = parser.getText();
                case "type" -> type = parser.getText();
                case "from" -> from = parser.getText();
                case "to" -> to = parser.getText();
                case "value" -> value = parser.getText();
                case "error" -> error = parser.getText();
                default -> parser.skipChildren();
            }
        }
    }
}
