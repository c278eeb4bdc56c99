package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.unidatum.exchange.network.NodeException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the output of a {@code callTracer} from a stream, and keeps only the calls that moved ether. A call counts only
 * if neither it nor any call around it failed: calls nested in a failed call are reverted, although they show no error
 * of their own.
 */
final class CallTraces {
    private static final Set<String> VALUE_CALL_TYPES = Set.of("call", "create", "create2", "selfdestruct");

    /** Call types that may report a value but move no ether out of the caller's account. */
    private static final Set<String> NON_VALUE_CALL_TYPES = Set.of("delegatecall", "callcode", "staticcall");

    /** The call types whose value is taken on trust. Tracers have reported self-destructs that paid nothing. */
    private static final Set<String> RELIABLE_CALL_TYPES = Set.of("call", "create", "create2");

    private static final Set<String> FRAME = Set.of("type", "from", "to", "value", "error");

    private CallTraces() {}

    /**
     * The trace of a transaction.
     *
     * @param outer the transaction's own call; null if the trace was not understood.
     * @param inner the ether transfers made by contracts.
     */
    record Trace(AddressMovement outer, boolean succeeded, List<AddressMovement> inner) {
        static final Trace NOT_UNDERSTOOD = new Trace(null, false, List.of());

        boolean matches(final BlockBody.Transaction transaction) {
            return outer != null
                    && outer.from().equals(transaction.from())
                    && (transaction.to() == null || transaction.to().equals(outer.to()))
                    && outer.units().equals(transaction.value());
        }
    }

    /** Reads the traces of a block, by transaction; those that the node could not trace are missing. */
    static Map<String, Trace> ofBlock(final JsonParser parser) throws IOException {
        final Map<String, Trace> traces = new HashMap<>();
        StreamedFields.list(parser, CallTraces::entry).forEach(entry -> traces.put(entry.getKey(), entry.getValue()));
        return traces;
    }

    /** Parses a trace iteratively, since any transaction can nest calls 1,024 deep and overflow the thread's stack. */
    static Trace ofTransaction(final JsonParser parser) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            parser.skipChildren();
            return Trace.NOT_UNDERSTOOD;
        }
        final List<AddressMovement> inner = new ArrayList<>();
        final Frame root = new Frame(0);
        final Deque<Frame> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty()) {
            switch (parser.nextToken()) {
                case START_OBJECT -> open.push(new Frame(inner.size()));
                case FIELD_NAME -> open.element().readField(parser);
                case END_OBJECT -> open.pop().end(open.peek(), inner);
                case END_ARRAY -> {
                    // The array of nested calls has ended. More fields of the enclosing call may follow.
                }
                default -> open.element().isUnderstood = false;
            }
        }
        return root.trace(inner);
    }

    private static Optional<Map.Entry<String, Trace>> entry(final JsonParser parser) throws IOException {
        final List<Trace> result = new ArrayList<>(1);
        final StreamedFields entry = StreamedFields.read(parser, Set.of("txHash", "error"), (name, fields) -> {
            if ("result".equals(name) && result.isEmpty()) {
                result.add(ofTransaction(parser));
            } else {
                parser.skipChildren();
            }
        });
        return result.isEmpty() || entry.has("error")
                ? Optional.empty()
                : Optional.of(Map.entry(entry.text("txHash"), result.get(0)));
    }

    /** A call whose end has not been read yet. Its error may come before or after the calls inside it. */
    private static final class Frame {
        private final StreamedFields fields = new StreamedFields();
        private final int firstMovement;
        private boolean isUnderstood = true;

        Frame(final int firstMovement) {
            this.firstMovement = firstMovement;
        }

        void readField(final JsonParser parser) throws IOException {
            final String name = parser.currentName();
            final JsonToken value = parser.nextToken();
            if (value == JsonToken.VALUE_NULL || "calls".equals(name) && value == JsonToken.START_ARRAY) {
                return;
            }
            if (FRAME.contains(name)) {
                fields.take(name, parser);
            } else {
                isUnderstood &= !"calls".equals(name);
                parser.skipChildren();
            }
        }

        /** Completes this call. {@code caller} is null for the transaction's top-level call. */
        void end(final Frame caller, final List<AddressMovement> movements) throws NodeException {
            if (fields.has("error")) {
                movements.subList(firstMovement, movements.size()).clear();
            } else if (caller != null) {
                caller.isUnderstood &= isUnderstood && addMovement(movements);
                StreamedFields.checkSize(movements);
            }
        }

        Trace trace(final List<AddressMovement> inner) {
            if (!isUnderstood || !VALUE_CALL_TYPES.contains(fields.text("type"))) {
                return Trace.NOT_UNDERSTOOD;
            }
            try {
                final String to = fields.has("to") ? fields.address("to") : null;
                final AddressMovement outer =
                        new AddressMovement(fields.address("from"), to, fields.numberOrZero("value"));
                return new Trace(outer, !fields.has("error"), inner);
            } catch (final NodeException ex) {
                return Trace.NOT_UNDERSTOOD;
            }
        }

        /**
         * anvil 1.7.1 emits a blank frame for a self-destruct that names the contract as beneficiary and moves nothing.
         */
        private boolean isBlankSelfDestruct() {
            return "selfdestruct".equals(fields.text("type"))
                    && fields.text("from").matches("0x0{40}")
                    && !fields.has("to")
                    && !fields.has("value");
        }

        /**
         * Adds the ether that this call transferred, if any. Returns false if the transfer cannot be determined. A call
         * of an unknown type still names its parties, so it need not concern the exchange unless it is one of them.
         * Arbitrum, for one, reports the ether that its system moves under the type {@code INVALID}.
         */
        private boolean addMovement(final List<AddressMovement> movements) {
            final String type = fields.text("type");
            if (NON_VALUE_CALL_TYPES.contains(type) || "0x0".equals(fields.text("value")) || isBlankSelfDestruct()) {
                return true;
            }
            try {
                final BigInteger value = fields.number("value");
                if (value.signum() > 0) {
                    movements.add(new AddressMovement(
                            fields.address("from"), fields.address("to"), value, !RELIABLE_CALL_TYPES.contains(type)));
                }
                return true;
            } catch (final NodeException ex) {
                return false;
            }
        }
    }
}
