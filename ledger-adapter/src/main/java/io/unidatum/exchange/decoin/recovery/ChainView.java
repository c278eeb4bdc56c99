package io.unidatum.exchange.decoin.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The transfers that involve the exchange's addresses, in the mempool and in all blocks from a given height. Not thread
 * safe.
 */
final class ChainView {
    private static final int MAX_CONCURRENT_REQUESTS = 16;

    private final DecoinNodeClient node;
    private final OwnAddresses own;
    private final OwnHistories histories;
    private final Map<String, ChainTransfer> sent = new LinkedHashMap<>();
    private final Map<String, ChainTransfer> deposited = new LinkedHashMap<>();
    private final long firstHeight;
    private long nextHeight;
    private String lastHash;

    private ChainView(
            final DecoinNodeClient node, final OwnAddresses own, final long firstHeight, final String lastHash) {
        this.node = node;
        this.own = own;
        histories = new OwnHistories(node, own);
        this.firstHeight = firstHeight;
        nextHeight = firstHeight;
        this.lastHash = lastHash;
    }

    /**
     * Reads the blocks and the mempool, blocking until done.
     *
     * @param from height of the first block to read.
     * @param lastHash of the block before it; null if that is not known.
     * @throws CompletionException if the node does not respond, or is on a different chain.
     */
    static ChainView read(final DecoinNodeClient node, final OwnAddresses own, final long from, final String lastHash) {
        final ChainView view = new ChainView(node, own, from, lastHash);
        view.readBlocks();
        for (final JsonNode transfer : node.read("/mempool").join().orElseThrow()) {
            view.take(ChainTransfer.of(transfer, -1));
        }
        // Pick up transfers that were mined while the mempool was being read.
        view.readBlocks();
        return view;
    }

    /**
     * Returns the transfers from the exchange's addresses, including pending ones, in the order in which they were
     * read.
     */
    Collection<ChainTransfer> sent() {
        return sent.values();
    }

    /** Returns the confirmed transfers to deposit addresses, from any sender. */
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
            final List<CompletableFuture<Optional<JsonNode>>> requests = new ArrayList<>();
            for (int i = 0; i < MAX_CONCURRENT_REQUESTS; i++) {
                requests.add(node.rawBlock(nextHeight + i));
            }
            for (final CompletableFuture<Optional<JsonNode>> response : requests) {
                final Optional<JsonNode> block = response.join();
                isAtEnd |= block.isEmpty();
                if (!isAtEnd) {
                    takeBlock(block.get());
                }
            }
        }
    }

    private void takeBlock(final JsonNode block) {
        if (block.isMissingNode()) {
            histories.inBlock(nextHeight++).forEach(this::take);
            lastHash = null;
            return;
        }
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
