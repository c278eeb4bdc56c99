package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.AgreedBlock;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers what the exchange's own transactions have paid, as all nodes reported it when their block was read. The
 * nodes may have pruned that block by the time a withdrawal is ended. A seal keeps write access to PostgreSQL from
 * deciding a refund.
 */
public final class PaymentOutcomes {
    private static final String OWN =
            "SELECT transaction_id FROM network_flows WHERE network = ? AND block_height = ? AND cost IS NOT NULL";
    private static final String STORE = """
            UPDATE network_flows SET outcome = ?, outcome_seal = ?
            WHERE network = ? AND transaction_id = ? AND cost IS NOT NULL""";
    private static final String READ = """
            SELECT outcome, outcome_seal FROM network_flows
            WHERE network = ? AND transaction_id = ? AND outcome IS NOT NULL""";

    private PaymentOutcomes() {}

    /** Stores the outcomes on which all versions of a block agree. The block's flows must have been recorded. */
    public static void seal(
            final Connection connection,
            final NetworkSession session,
            final AgreedBlock agreed,
            final List<Block> versions)
            throws SQLException {
        final Block block = agreed.block();
        if (block.spent().isEmpty() && agreed.changes().stream().noneMatch(Change::isFee)) {
            return;
        }
        final Set<String> own =
                Set.copyOf(Sql.list(connection, OWN, row -> row.getString(1), session.name(), block.height()));
        final List<Map<String, String>> byNode =
                versions.stream().map(version -> texts(version, own)).toList();
        for (final Map.Entry<String, String> outcome : byNode.get(0).entrySet()) {
            final String id = outcome.getKey();
            final String text = outcome.getValue();
            if (byNode.stream().allMatch(texts -> text.equals(texts.get(id)))) {
                Sql.change(connection, STORE, text, seal(session, id, block.hash(), text), session.name(), id);
            }
        }
    }

    /** Returns a transaction's payments; empty unless they are sealed for the block that all nodes have now. */
    static Optional<List<Change>> find(final NetworkSession session, final String id, final long height)
            throws SQLException, NodeException {
        for (final Map.Entry<String, byte[]> stored : session.list(
                READ,
                row -> Map.entry(row.getString(1), Objects.requireNonNullElse(row.getBytes(2), new byte[0])),
                id)) {
            final boolean isSealed = session.nodes()
                    .hash(height)
                    .filter(hash -> MessageDigest.isEqual(seal(session, id, hash, stored.getKey()), stored.getValue()))
                    .isPresent();
            if (isSealed) {
                return Optional.of(
                        stored.getKey().lines().map(line -> parse(id, line)).toList());
            }
        }
        return Optional.empty();
    }

    /** Describes those of the transactions whose outcome a node has reported, by id. */
    private static Map<String, String> texts(final Block block, final Set<String> transactions) {
        final Map<String, List<String>> lines = new HashMap<>();
        for (final Change change : block.changes()) {
            if (transactions.contains(change.transaction())) {
                final List<String> own = lines.computeIfAbsent(change.transaction(), id -> new ArrayList<>());
                if (change.units().signum() > 0) {
                    own.add(change.address() + " " + change.asset() + " " + change.units());
                }
            }
        }
        block.doubts().stream()
                .filter(doubt -> !doubt.hasReceipt())
                .forEach(doubt -> lines.remove(doubt.transaction()));
        final Map<String, String> texts = new HashMap<>();
        lines.forEach((id, own) -> texts.put(id, own.stream().sorted().collect(Collectors.joining("\n"))));
        return texts;
    }

    private static Change parse(final String id, final String line) {
        final int afterAddress = line.indexOf(' ');
        final int beforeUnits = line.lastIndexOf(' ');
        return new Change(
                id,
                line.substring(0, afterAddress),
                line.substring(afterAddress + 1, beforeUnits),
                new BigInteger(line.substring(beforeUnits + 1)),
                false);
    }

    private static byte[] seal(
            final NetworkSession session, final String id, final String blockHash, final String text) {
        final String message = String.join("\n", "outcome", id, blockHash, text);
        return Hmac.of(session.context().sealKey(), message.getBytes(StandardCharsets.UTF_8));
    }
}
