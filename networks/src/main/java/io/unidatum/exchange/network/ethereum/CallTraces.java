package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.unidatum.exchange.network.NodeException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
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
    record Call(String transaction, String from, String to, String value) {}

    /**
     * Reads the traces of a block.
     *
     * @param parser at the array of transactions. Frames are kept in a list of their own, not on this thread's stack:
     *     anybody can make calls a thousand deep.
     * @param transactions how many the block has.
     */
    static List<Call> read(final JsonParser parser, final int transactions) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            throw new NodeException("the node has no traces of a block");
        }
        int traced = 0;
        final List<Call> carriers = new ArrayList<>();
        final Deque<Frame> open = new ArrayDeque<>();
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            if (token == JsonToken.START_OBJECT) {
                final Frame frame = new Frame();
                if (!open.isEmpty()) {
                    open.peek().calls.add(frame);
                }
                open.push(frame);
            } else if (token == JsonToken.END_OBJECT) {
                final Frame frame = open.pop();
                if (open.isEmpty()) {
                    collect(frame, carriers);
                    traced++;
                }
            } else if (token == JsonToken.FIELD_NAME) {
                open.element().take(parser);
            } else if (token == JsonToken.END_ARRAY && open.isEmpty()) {
                break;
            }
        }
        if (traced != transactions) {
            throw new NodeException(
                    "the node has traced " + traced + " of a block's " + transactions + " transactions");
        }
        return carriers;
    }

    private static void collect(final Frame transaction, final List<Call> carriers) throws NodeException {
        if (transaction.error != null || transaction.id == null || transaction.calls.isEmpty()) {
            throw new NodeException("the node could not trace a transaction: " + transaction.error);
        }
        final Deque<Frame> rest = new ArrayDeque<>(transaction.calls);
        while (!rest.isEmpty()) {
            final Frame call = rest.pop();
            if (call.error == null) {
                if (call.to != null && call.value != null && CARRIERS.contains(call.type)) {
                    carriers.add(new Call(transaction.id, call.from, call.to, call.value));
                }
                rest.addAll(call.calls);
            }
        }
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
