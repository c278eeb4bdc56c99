package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeBlock;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Finds the transfers to an address in the mempool and in recent blocks, with one request at a time. Never blocks. */
final class BlockSearch {
    private static final int MAX_FOUND = 20_000;

    private final DecoinNodeClient node;
    private final String address;
    private final List<NodeTransaction> found = new ArrayList<>();
    private final CompletableFuture<List<NodeTransaction>> result = new CompletableFuture<>();

    private BlockSearch(final DecoinNodeClient node, final String address) {
        this.node = node;
        this.address = address;
    }

    /** Searches from a height to the end of the chain. Cancelling the result ends the search. */
    static CompletableFuture<List<NodeTransaction>> start(
            final DecoinNodeClient node, final String address, final long from) {
        final BlockSearch search = new BlockSearch(node, address);
        // Read the mempool first, so that a transfer that is mined during the search is not missed.
        search.then(node.mempool(), pool -> search.continueAt(from, pool));
        return search.result;
    }

    private void continueAt(final long height, final List<NodeTransaction> read) {
        read.stream().filter(each -> each.recipient().equals(address)).forEach(found::add);
        if (found.size() > MAX_FOUND) {
            throw new IllegalStateException("it has more than " + MAX_FOUND + " recent transfers");
        }
        if (!result.isDone()) {
            then(node.block(height), block -> onBlock(height, block));
        }
    }

    private void onBlock(final long height, final Optional<NodeBlock> block) {
        if (block.isEmpty()) {
            result.complete(found);
        } else if (block.get().unreadable().stream().anyMatch(each -> each.mayPay(Set.of(address)))) {
            throw new IllegalStateException("a transaction in block " + height + " has an unknown shape");
        } else {
            continueAt(height + 1, block.get().transactions());
        }
    }

    private <T> void then(final CompletableFuture<T> response, final Consumer<T> step) {
        response.thenAccept(step).exceptionally(failure -> {
            result.completeExceptionally(failure);
            return null;
        });
    }
}
