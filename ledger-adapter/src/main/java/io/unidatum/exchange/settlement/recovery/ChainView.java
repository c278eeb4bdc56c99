package io.unidatum.exchange.settlement.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.settlement.decoin.DecoinNodeClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * What the node's blocks from some height on say of the exchange's addresses, and what waits for a block. Not thread
 * safe.
 */
final class ChainView {
    private static final int AT_A_TIME = 16;

    private final DecoinNodeClient node;
    private final OwnAddresses own;
    private final Map<String, ChainTransfer> sent = new LinkedHashMap<>();
    private final Map<String, ChainTransfer> deposited = new LinkedHashMap<>();
    private final long firstHeight;
    private long nextHeight;
    private String lastHash;

    private ChainView(
            final DecoinNodeClient node, final OwnAddresses own, final long firstHeight, final String lastHash) {
        this.node = node;
        this.own = own;
        this.firstHeight = firstHeight;
        nextHeight = firstHeight;
        this.lastHash = lastHash;
    }

    /**
     * Reads it. Blocks until the node has told everything.
     *
     * @param from height of the first block to read.
     * @param lastHash of the block before it; null if that is not known.
     * @throws CompletionException if the node does not answer, or has another chain.
     */
    static ChainView read(final DecoinNodeClient node, final OwnAddresses own, final long from, final String lastHash) {
        final ChainView view = new ChainView(node, own, from, lastHash);
        view.readBlocks();
        for (final JsonNode transfer : node.read("/mempool").join().orElseThrow()) {
            view.take(ChainTransfer.of(transfer, -1));
        }
        // What went from the pool into a block meanwhile.
        view.readBlocks();
        return view;
    }

    /** The exchange's own transfers, in the chain's order, then those that wait for a block. */
    Collection<ChainTransfer> sent() {
        return sent.values();
    }

    /** Transfers to deposit addresses, whoever sent them. */
    Collection<ChainTransfer> deposited() {
        return deposited.values();
    }

    /** {@return index of the first block that was read} */
    long firstHeight() {
        return firstHeight;
    }

    /** {@return index of the last block} */
    long height() {
        return nextHeight - 1;
    }

    private void readBlocks() {
        boolean isAtEnd = false;
        while (!isAtEnd) {
            final List<CompletableFuture<Optional<JsonNode>>> asked = new ArrayList<>();
            for (int i = 0; i < AT_A_TIME; i++) {
                asked.add(node.read("/block/" + (nextHeight + i)));
            }
            for (final CompletableFuture<Optional<JsonNode>> answer : asked) {
                final Optional<JsonNode> block = answer.join();
                isAtEnd |= block.isEmpty();
                if (!isAtEnd) {
                    takeBlock(block.get());
                }
            }
        }
    }

    private void takeBlock(final JsonNode block) {
        if (!block.path("transactions").isArray()) {
            throw new CompletionException(new IllegalStateException("block " + nextHeight + " has an unknown shape"));
        }
        if (lastHash != null && !lastHash.equals(block.path("previous_hash").asText())) {
            throw new CompletionException(new IllegalStateException("block " + nextHeight
                    + " of the node does not follow the block before, which the records have: it is another chain"));
        }
        for (final JsonNode transfer : block.path("transactions")) {
            take(ChainTransfer.of(transfer, nextHeight));
        }
        lastHash = block.path("hash").asText();
        nextHeight++;
    }

    private void take(final ChainTransfer transfer) {
        if (own.contains(transfer.sender())) {
            sent.remove(transfer.id());
            sent.put(transfer.id(), transfer);
        }
        if (own.deposits().containsKey(transfer.recipient()) && transfer.isConfirmed()) {
            deposited.put(transfer.id(), transfer);
        }
    }
}
