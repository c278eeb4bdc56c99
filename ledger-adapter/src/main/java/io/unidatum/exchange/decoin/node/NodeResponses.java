package io.unidatum.exchange.decoin.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/** Parses the node's responses. Invalid ones throw a {@link CompletionException} that wraps a {@link NodeException}. */
public final class NodeResponses {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final BigDecimal MAX_AMOUNT = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int MAX_DETAIL = 200;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
    private static final Set<Integer> REFUSALS = Set.of(400, 413, 422);

    private NodeResponses() {}

    /** Whether a status rejects the posted transfer itself. Others, such as a proxy's 429, say nothing about it. */
    public static boolean isRefusal(final int status) {
        return REFUSALS.contains(status);
    }

    /** Whether the node itself says that something does not exist. A proxy's 404 lacks the node's explanation. */
    public static boolean isNotFound(final int status, final String body) {
        try {
            return status == NOT_FOUND && MAPPER.readTree(body).has("detail");
        } catch (final IOException ex) {
            return false;
        }
    }

    /** Parses a response of {@link NodeReads}, whose only other status is a definite 404. */
    static JsonNode json(final HttpReply<String> response) {
        if (response.statusCode() != OK) {
            throw new CompletionException(NodeException.definite(describe(response, shortened(response.body()))));
        }
        try {
            return MAPPER.readTree(response.body());
        } catch (final IOException ex) {
            throw failure(response, "which is not JSON");
        }
    }

    /** Parses a block strictly, so that an unknown format is not mistaken for a block without deposits. */
    static NodeBlock block(final JsonNode node) {
        if (!node.path("index").isIntegralNumber()
                || !node.path("hash").isTextual()
                || !node.path("transactions").isArray()) {
            throw notUnderstood("a block", node);
        }
        final List<NodeTransaction> transactions = new ArrayList<>();
        final List<NodeBlock.Unreadable> unreadable = new ArrayList<>();
        final long height = node.path("index").longValue();
        for (final JsonNode entry : node.path("transactions")) {
            if (!isUnderstood(entry)) {
                unreadable.add(new NodeBlock.Unreadable(
                        entry.path("transaction_id").textValue(),
                        entry.path("recipient").textValue(),
                        shortened(entry.toString())));
                continue;
            }
            final NodeTransaction transaction = transaction(entry);
            // Every transaction in a block is confirmed, regardless of its status field.
            transactions.add(new NodeTransaction(
                    transaction.id(),
                    transaction.sender(),
                    transaction.recipient(),
                    transaction.amount(),
                    true,
                    height));
        }
        return new NodeBlock(
                height,
                node.path("hash").asText(),
                node.path("previous_hash").asText(),
                List.copyOf(transactions),
                List.copyOf(unreadable));
    }

    /**
     * Validates a transaction. Its id and sender may be stored, so they must not contain NUL, which PostgreSQL rejects.
     */
    private static boolean isUnderstood(final JsonNode entry) {
        final JsonNode amount = entry.path("amount");
        return ID.matcher(entry.path("transaction_id").asText()).matches()
                && entry.path("sender").isTextual()
                && entry.path("sender").asText().indexOf(0) < 0
                && (entry.path("recipient").isTextual()
                        || entry.path("recipient").isNull())
                && amount.isNumber()
                && Double.isFinite(amount.doubleValue())
                && amount.doubleValue() >= 0;
    }

    /** Parses a history strictly, so that an unknown format is not mistaken for proof that nothing was paid. */
    static List<NodeTransaction> history(final JsonNode list) {

        for (final JsonNode entry : list) {
            if (!entry.hasNonNull("transaction_id") || !entry.has("sender")) {
                throw notUnderstood("a transaction in a history", entry);
            }
        }
        return transactions(list);
    }

    static List<NodeTransaction> transactions(final JsonNode list) {
        if (!list.isArray()) {
            throw notUnderstood("a list of transactions", list);
        }
        final List<NodeTransaction> transactions = new ArrayList<>();
        for (final JsonNode node : list) {
            transactions.add(transaction(node));
        }
        return transactions;
    }

    static NodeTransaction transaction(final JsonNode node) {
        final boolean confirmed = "confirmed".equals(node.path("status").asText());
        return new NodeTransaction(
                node.path("transaction_id").asText(),
                node.path("sender").asText(),
                node.path("recipient").asText(),
                saturated(node.path("amount")),
                confirmed,
                confirmed ? node.path("block_height").longValue() : -1);
    }

    /** Parses the validators. The stake may be a number or an object with a nested {@code stake} field. */
    static List<NodeValidator> validators(final JsonNode list) {
        final List<NodeValidator> validators = new ArrayList<>();
        for (final JsonNode node : list) {
            final JsonNode stake = node.path("stake");
            validators.add(new NodeValidator(
                    node.path("address").asText(), saturated(stake.isObject() ? stake.path("stake") : stake)));
        }
        return validators;
    }

    /** Parses the node's status, whose {@code chain_height} is one more than the height of its last block. */
    static long blockCount(final HttpReply<String> response) {
        final JsonNode count = json(response).path("chain_height");
        if (!count.isIntegralNumber()) {
            throw failure(response, "without chain_height");
        }
        return count.longValue();
    }

    /** The node writes balances as floats. */
    static long balance(final HttpReply<String> response) {
        final JsonNode balance = json(response).path("balance");
        if (!balance.isNumber()) {
            throw failure(response, "without balance");
        }
        if (balance.decimalValue().stripTrailingZeros().scale() > 0) {
            throw new CompletionException(
                    NodeException.permanent(describe(response, "with a non-integer balance: " + balance)));
        }
        return saturated(balance);
    }

    /** Clamps an amount to {@code Long.MAX_VALUE}, which minted amounts can exceed. */
    private static long saturated(final JsonNode number) {
        return number.decimalValue().min(MAX_AMOUNT).longValue();
    }

    static String describe(final HttpReply<String> response, final String what) {
        return response.path() + " answered " + response.statusCode() + " " + what;
    }

    private static CompletionException failure(final HttpReply<String> response, final String what) {
        return new CompletionException(new NodeException(describe(response, what), Kind.MALFORMED));
    }

    private static CompletionException notUnderstood(final String what, final JsonNode node) {
        return new CompletionException(
                new NodeException(what + " has an unknown shape: " + shortened(node.toString()), Kind.MALFORMED));
    }

    static String shortened(final String text) {
        return text.length() <= MAX_DETAIL ? text : text.substring(0, MAX_DETAIL) + "...";
    }
}
