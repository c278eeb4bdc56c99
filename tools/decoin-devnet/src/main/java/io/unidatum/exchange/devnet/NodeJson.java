package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.unidatum.exchange.devnet.Chain.Placed;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** Builds the node's JSON responses. */
final class NodeJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int MAX_YEAR = 9_999;

    private NodeJson() {}

    static ObjectNode accepted(final Transaction transaction) {
        final ObjectNode json = NODES.objectNode();
        json.put("success", true).put("message", "Transaction submitted successfully");
        json.putObject("data").put("transaction_id", transaction.id()).put("status", "pending");
        return json;
    }

    static ObjectNode refusal(final RefusedException ex) {
        final ObjectNode json = NODES.objectNode();
        if (ex.field().isEmpty()) {
            return json.put("detail", ex.getMessage());
        }
        final ObjectNode problem = json.putArray("detail").addObject();
        problem.put("type", "value_error").putArray("loc").add("body").add(ex.field());
        problem.put("msg", ex.getMessage());
        return json;
    }

    static ObjectNode detail(final String text) {
        return NODES.objectNode().put("detail", text);
    }

    static ObjectNode transaction(final Placed placed) {
        final Transaction transaction = placed.transaction();
        final boolean isPending = placed.height() < 0;
        final ObjectNode json = NODES.objectNode();
        json.put("transaction_id", transaction.id());
        json.put("sender", transaction.sender());
        json.put("recipient", transaction.recipient());
        json.put("amount", transaction.amount());
        json.put("timestamp", time(transaction.timestamp()));
        json.put("transaction_type", Transaction.STANDARD);
        json.set("metadata", transaction.metadata());
        json.put("status", isPending ? "pending" : "confirmed");
        return json.set("block_height", isPending ? NODES.nullNode() : NODES.numberNode(placed.height()));
    }

    static ArrayNode transactions(final List<Placed> transactions) {
        final ArrayNode json = NODES.arrayNode();
        transactions.forEach(placed -> json.add(transaction(placed)));
        return json;
    }

    static ObjectNode block(final Block block, final String miner) {
        final ObjectNode json = NODES.objectNode();
        json.put("index", block.index());
        json.put("hash", block.hash());
        json.put("previous_hash", block.previousHash());
        json.put("timestamp", time(block.timestamp()));
        json.set(
                "transactions",
                transactions(block.transactions().stream()
                        .map(transaction -> new Placed(transaction, block.index()))
                        .toList()));
        return json.put("nonce", 0).put("difficulty", Block.DIFFICULTY).put("miner", miner);
    }

    /** Builds a validator entry, whose {@code stake} field is itself a nested validator object. */
    static ObjectNode validator(final String address, final long stake) {
        final ObjectNode json = NODES.objectNode().put("address", address);
        json.putObject("stake").put("address", address).put("stake", stake).put("is_active", true);
        return json.put("active", true).put("blocks_validated", 0);
    }

    /**
     * Formats local time without a zone, as the real node does.
     *
     * @throws DateTimeException if Python cannot represent the year, as with a timestamp in milliseconds.
     */
    private static String time(final long seconds) {
        final LocalDateTime time = LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds), ZoneId.systemDefault());
        if (time.getYear() < 1 || time.getYear() > MAX_YEAR) {
            throw new DateTimeException("year " + time.getYear() + " is out of range");
        }
        return time.format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
    }

    /** Amounts are JSON floats here, as on the real node. */
    static ObjectNode balance(final String address, final long balance, final long pending) {
        final ObjectNode json = NODES.objectNode();
        json.put("address", address);
        json.set("balance", amount(balance));
        json.set("pending", amount(pending));
        json.set("staked", amount(0));
        return json;
    }

    private static JsonNode amount(final long value) {
        return NODES.rawValueNode(new RawValue(PythonFloat.format(value)));
    }
}
