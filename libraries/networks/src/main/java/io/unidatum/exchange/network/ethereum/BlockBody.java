package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.unidatum.exchange.network.NodeException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The relevant fields of an {@code eth_getBlockByNumber} response.
 *
 * @param ids of all its transactions, in order.
 * @param transactions by id, excluding those that are malformed or for which the response has only the id.
 */
record BlockBody(
        long height,
        String hash,
        String parent,
        long gasUsed,
        List<String> ids,
        Map<String, Transaction> transactions,
        List<Withdrawal> withdrawals) {
    private static final Set<String> HEADER = Set.of("number", "hash", "parentHash", "gasUsed");
    private static final Set<String> TRANSACTION = Set.of("hash", "from", "to", "value", "gas", "gasPrice");
    private static final Set<String> WITHDRAWAL = Set.of("index", "address", "amount");
    private static final BigInteger GWEI = BigInteger.TEN.pow(9);

    /**
     * A transaction, whose recipient is null if it creates a contract.
     *
     * @param maxFee its fee if it has used all of its gas; 0 if the node omits the gas fields.
     */
    record Transaction(String id, String from, String to, BigInteger value, BigInteger maxFee) {
        static Transaction read(final JsonParser parser) throws IOException {
            return of(StreamedFields.read(parser, TRANSACTION));
        }

        private static Transaction of(final StreamedFields fields) throws NodeException {
            return new Transaction(
                    fields.word("hash"),
                    fields.address("from"),
                    fields.has("to") ? fields.address("to") : null,
                    fields.number("value"),
                    fields.numberOrZero("gas").multiply(fields.numberOrZero("gasPrice")));
        }
    }

    /** A payment out of a validator's stake. */
    record Withdrawal(BigInteger index, String address, BigInteger units) {}

    static BlockBody read(final JsonParser parser) throws IOException {
        final List<String> ids = new ArrayList<>();
        final Map<String, Transaction> transactions = new HashMap<>();
        final List<Withdrawal> withdrawals = new ArrayList<>();
        final Set<String> lists = new HashSet<>();
        final StreamedFields header = StreamedFields.read(parser, HEADER, (name, fields) -> {
            if ("transactions".equals(name) && lists.add(name)) {
                ids.addAll(StreamedFields.list(parser, each -> Optional.of(readEntry(each, transactions))));
            } else if ("withdrawals".equals(name) && lists.add(name)) {
                withdrawals.addAll(StreamedFields.list(parser, each -> Optional.of(readWithdrawal(each))));
            } else {
                parser.skipChildren();
            }
        });
        if (!lists.contains("transactions")) {
            throw StreamedFields.malformed("the block's transactions");
        }
        return new BlockBody(
                Quantity.readLong(header.text("number")),
                header.word("hash"),
                header.word("parentHash"),
                Quantity.readLong(header.text("gasUsed")),
                ids,
                transactions,
                withdrawals);
    }

    /** Reads a transaction or its id alone, and returns the id. */
    private static String readEntry(final JsonParser parser, final Map<String, Transaction> transactions)
            throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_STRING && StreamedFields.isWord(StreamedFields.text(parser))) {
            return StreamedFields.text(parser);
        }
        final StreamedFields fields = StreamedFields.read(parser, TRANSACTION);
        final String id = fields.word("hash");
        try {
            transactions.put(id, Transaction.of(fields));
        } catch (final NodeException ex) {
            // The transaction is requested again individually, and reported as a Doubt if that fails too.
        }
        return id;
    }

    private static Withdrawal readWithdrawal(final JsonParser parser) throws IOException {
        final StreamedFields fields = StreamedFields.read(parser, WITHDRAWAL);
        return new Withdrawal(
                fields.number("index"),
                fields.address("address"),
                fields.number("amount").multiply(GWEI));
    }
}
