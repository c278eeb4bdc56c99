package io.unidatum.exchange.anvil;

import static io.unidatum.exchange.anvil.Responder.SERVER_ERROR;
import static io.unidatum.exchange.anvil.Responder.error;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Responds to one JSON-RPC call as a node with {@link Quirk}s would. */
final class Imitation {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int NO_SUCH_METHOD = -32_601;
    private static final int HISTORY_PRUNED = 4_444;
    private static final int KEPT_STATES = 128;
    private static final String TRACE_BLOCK = "debug_traceBlockByHash";
    private static final String TRACE_TRANSACTION = "debug_traceTransaction";
    private static final String TIMEOUT = "execution timeout";

    private final EthereumDevnet node;
    private final Set<Quirk> quirks;

    Imitation(final EthereumDevnet node, final Set<Quirk> quirks) {
        this.node = node;
        this.quirks = quirks;
    }

    /** The response, with either a result or an error. */
    ObjectNode respond(final String method, final Object[] parameters) throws IOException {
        if (quirks.contains(Quirk.NO_BLOCK_RECEIPTS) && "eth_getBlockReceipts".equals(method)) {
            return error(NO_SUCH_METHOD, "the method " + method + " does not exist/is not available");
        }
        if (quirks.contains(Quirk.PRUNED_HISTORY)
                && "eth_getBlockByNumber".equals(method)
                && "0x0".equals(parameters[0])) {
            return error(HISTORY_PRUNED, "pruned history unavailable");
        }
        if (quirks.contains(Quirk.PRUNED_STATE) && needsOldState(method, parameters)) {
            return error(SERVER_ERROR, "historical state is not available");
        }
        final ObjectNode response = node.response(method, parameters);
        if (!response.hasNonNull("result")) {
            return response;
        }
        return switch (method) {
            case TRACE_BLOCK -> blockTraces(response);
            case TRACE_TRANSACTION -> transactionTrace(response, parameters[0]);
            case "eth_estimateGas" -> estimate(response, (Map<?, ?>) parameters[0]);
            default -> response;
        };
    }

    private boolean needsOldState(final String method, final Object[] parameters) throws IOException {
        final String height =
                switch (method) {
                    case TRACE_BLOCK ->
                        node.call("eth_getBlockByHash", parameters[0], false)
                                .path("number")
                                .asText();
                    case TRACE_TRANSACTION ->
                        node.call("eth_getTransactionByHash", parameters[0])
                                .path("blockNumber")
                                .asText();
                    case "eth_getBalance", "eth_getTransactionCount", "eth_getCode", "eth_call", "eth_estimateGas" ->
                        String.valueOf(parameters[Math.min(1, parameters.length - 1)]);
                    default -> "";
                };
        return height.startsWith("0x")
                && Long.decode(node.call("eth_blockNumber").asText()) - Long.decode(height) >= KEPT_STATES;
    }

    private ObjectNode blockTraces(final ObjectNode response) {
        final ArrayNode entries = (ArrayNode) response.get("result");
        if (quirks.contains(Quirk.ERIGON_MISSING_TRACES)) {
            entries.remove(entries.size() - 1);
        }
        for (final JsonNode entry : entries) {
            if (timesOut(entry)) {
                ((ObjectNode) entry).put("error", TIMEOUT).remove("result");
            } else {
                reshape((ObjectNode) entry);
            }
        }
        return response;
    }

    private ObjectNode transactionTrace(final ObjectNode response, final Object id) throws IOException {
        if (quirks.contains(Quirk.ERIGON_MISSING_TRACES) && isLastInBlock(id)) {
            return response.set("result", JSON.arrayNode());
        }
        return timesOut(response) ? error(SERVER_ERROR, TIMEOUT) : reshape(response);
    }

    private boolean isLastInBlock(final Object id) throws IOException {
        final JsonNode block = node.call("eth_getTransactionByHash", id).path("blockHash");
        final JsonNode ids = node.call("eth_getBlockByHash", block, false).path("transactions");
        return ids.path(ids.size() - 1).asText().equals(id);
    }

    private boolean timesOut(final JsonNode trace) {
        return quirks.contains(Quirk.TRACE_TIMEOUTS)
                && !trace.at("/result/calls").isEmpty();
    }

    private ObjectNode reshape(final ObjectNode trace) {
        if (quirks.contains(Quirk.STRUCT_LOGS)) {
            final JsonNode call = trace.path("result");
            trace.putObject("result")
                    .put("gas", Long.decode(call.path("gasUsed").asText("0")))
                    .put("failed", call.has("error"))
                    .put("returnValue", "")
                    .putArray("structLogs");
        } else if (quirks.contains(Quirk.ZKSYNC_SPELLING)) {
            for (final JsonNode call : trace.findParents("type")) {
                ((ObjectNode) call).put("type", call.path("type").asText().toLowerCase(Locale.ROOT));
            }
        }
        return trace;
    }

    private ObjectNode estimate(final ObjectNode response, final Map<?, ?> call) throws IOException {
        if (!quirks.contains(Quirk.GLAMSTERDAM_ESTIMATES) || !(call.get("to") instanceof String to)) {
            return response;
        }
        if (to.equalsIgnoreCase(String.valueOf(call.get("from")))) {
            return response.put("result", "0x" + Integer.toHexString(12_000));
        }
        final boolean hasValue = call.get("value") != null && !"0x0".equals(call.get("value"));
        return hasValue && isUnused(to) ? response.put("result", "0x" + Integer.toHexString(204_600)) : response;
    }

    private boolean isUnused(final String address) throws IOException {
        for (final String method : List.of("eth_getBalance", "eth_getTransactionCount", "eth_getCode")) {
            if (!node.call(method, address, "latest").asText().matches("0x0?")) {
                return false;
            }
        }
        return true;
    }
}
