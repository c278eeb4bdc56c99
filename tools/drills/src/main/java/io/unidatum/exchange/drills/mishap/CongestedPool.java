package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.Responder;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A pool in front of anvil in which, while it is congested, a transaction is not mined until a replacement outbids it
 * by geth's rule. Anvil alone would mine it at once, and takes a replacement for one wei more. Thread safe.
 */
final class CongestedPool implements Responder {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String SEND = "eth_sendRawTransaction";

    private final Responder node;
    private final Winner winner;
    private final Map<String, SignedTransaction> waiting = new LinkedHashMap<>();
    private final Set<String> decided = new HashSet<>();
    private boolean isCongested;

    /** The version that is mined once the pool has accepted a replacement. */
    enum Winner {
        /** A block builder had taken the first version already. */
        FIRST_VERSION,
        REPLACEMENT
    }

    CongestedPool(final Responder node, final Winner winner) {
        this.node = node;
        this.winner = winner;
    }

    synchronized void congest() {
        isCongested = true;
    }

    /** Lets new transactions through from now on. Those that wait still have to be outbid. */
    synchronized void admit() {
        isCongested = false;
    }

    /** Lets all transactions through, also those that wait. */
    synchronized void drain() throws IOException {
        admit();
        for (final SignedTransaction transaction : waiting.values()) {
            node.respond(SEND, transaction.raw());
        }
        waiting.clear();
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The number of replacements that were accepted. */
    synchronized int replacements() {
        return decided.size();
    }

    @Override
    public ObjectNode respond(final String method, final Object... parameters) throws IOException {
        if (SEND.equals(method)) {
            return submit(SignedTransaction.parse((String) parameters[0]));
        }
        final Optional<ObjectNode> found =
                "eth_getTransactionByHash".equals(method) ? find((String) parameters[0]) : Optional.empty();
        return found.isPresent() ? Responder.result(found.get()) : node.respond(method, parameters);
    }

    private synchronized ObjectNode submit(final SignedTransaction transaction) throws IOException {
        final SignedTransaction first = waiting.get(transaction.slot());
        if (first == null && (!isCongested || decided.contains(transaction.slot()))) {
            return node.respond(SEND, transaction.raw());
        }
        if (first == null) {
            waiting.put(transaction.slot(), transaction);
        } else if (first.id().equals(transaction.id())) {
            return Responder.error(SERVER_ERROR, "already known");
        } else if (!transaction.outbids(first)) {
            return Responder.error(SERVER_ERROR, "replacement transaction underpriced");
        } else {
            final ObjectNode response = node.respond(SEND, (winner == Winner.REPLACEMENT ? transaction : first).raw());
            if (response.has("error")) {
                return response;
            }
            waiting.remove(transaction.slot());
            decided.add(transaction.slot());
        }
        return Responder.result(JSON.textNode(transaction.id()));
    }

    private synchronized Optional<ObjectNode> find(final String id) {
        return waiting.values().stream()
                .filter(transaction -> transaction.id().equals(id))
                .findFirst()
                .map(transaction -> JSON.objectNode()
                        .put("hash", id)
                        .put("from", transaction.sender())
                        .put("nonce", "0x" + transaction.nonce().toString(16))
                        .put("maxFeePerGas", "0x" + transaction.maxFee().toString(16))
                        .put(
                                "maxPriorityFeePerGas",
                                "0x" + transaction.priorityFee().toString(16))
                        .putNull("blockNumber"));
    }
}
