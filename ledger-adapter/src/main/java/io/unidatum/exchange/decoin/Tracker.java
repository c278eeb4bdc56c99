package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeBlock;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Follows the chain block by block to confirm accepted transfers. A lookup by id gets slower as the chain grows, so it
 * is used only for the oldest transfer, when that is overdue, was left pending by a previous process, or may be in a
 * block that the node does not serve. Never blocks.
 */
final class Tracker {
    private final SettlementContext context;
    private final DecoinNodeClient client;
    private final ChainGuard guard;
    private final TransferUpdates updates;
    private final WalletBook book;
    /** Transfers found in a block before their acceptance was recorded, with their heights. */
    private final Map<OpenTransfer, Long> early = new LinkedHashMap<>();

    private CompletableFuture<Optional<NodeBlock>> next;
    private CompletableFuture<Optional<NodeTransaction>> lookup;
    private CompletableFuture<Optional<NodeBlock>> older;
    private OpenTransfer late;
    private long nextHeight = -1;
    private String lastHash;
    private long unservedHeight = -1;
    private long lastRoundMs = Long.MIN_VALUE / 2;

    Tracker(
            final SettlementContext context,
            final DecoinNodeClient client,
            final ChainGuard guard,
            final TransferUpdates updates,
            final WalletBook book) {
        this.context = context;
        this.client = client;
        this.guard = guard;
        this.updates = updates;
        this.book = book;
    }

    /** Whether a request to the node is in flight. */
    boolean inFlight() {
        return isUnderWay(next) || isUnderWay(lookup) || isUnderWay(older);
    }

    /** Runs one step and returns the work count. Sends new requests only if {@code allowed} is set. */
    int doWork(final long nowMs, final boolean allowed) {
        if (inFlight()) {
            return 0;
        }
        if (next != null || lookup != null || older != null) {
            collect(nowMs);
            return 1;
        }
        if (!early.isEmpty()) {
            early.entrySet().removeIf(this::isWritten);
        }
        final long pauseMs = book.openCount() == 0 ? 2 * context.retryMs : context.pollMs;
        if (!allowed || nowMs - lastRoundMs < pauseMs) {
            return 0;
        }
        lastRoundMs = nowMs;
        nextHeight = nextHeight < 0 ? guard.nodeHeight() + 1 : nextHeight;
        next = client.block(nextHeight);
        late = oldest();
        if (late != null && nowMs >= late.lookUpAtMs()) {
            late.lookUpAtMs(nowMs + context.lookUpAfterMs());
            lookup = client.transaction(late.txId());
        }
        return 1;
    }

    private static boolean isUnderWay(final CompletableFuture<?> response) {
        return response != null && !response.isDone();
    }

    private boolean isWritten(final Map.Entry<OpenTransfer, Long> entry) {
        final OpenTransfer transfer = entry.getKey();
        if (!book.isOpen(transfer)) {
            return true;
        }
        if (transfer.state() == OpenTransfer.State.PREPARED) {
            return false;
        }
        updates.confirmed(transfer, entry.getValue());
        return true;
    }

    /** Returns the oldest accepted, unconfirmed transfer. The node mines transfers in arrival order. */
    private OpenTransfer oldest() {
        for (final OpenTransfer transfer : book.open()) {
            if (transfer.state() != OpenTransfer.State.PREPARED && !updates.isConfirmed(transfer)) {
                return transfer;
            }
        }
        return null;
    }

    private void collect(final long nowMs) {
        final CompletableFuture<Optional<NodeBlock>> newBlock = next;
        final CompletableFuture<Optional<NodeTransaction>> found = lookup;
        final CompletableFuture<Optional<NodeBlock>> oldBlock = older;
        next = null;
        lookup = null;
        older = null;
        try {
            if (newBlock != null) {
                newBlock.join().ifPresent(this::follow);
            }
            if (oldBlock != null) {
                oldBlock.join().ifPresent(this::find);
            }
            if (found != null && book.isOpen(late)) {
                onLookedUp(found.join(), nowMs);
            }
        } catch (final CompletionException ex) {
            guard.recheck(String.valueOf(ex.getCause()));
        }
    }

    private void follow(final NodeBlock block) {
        if (!block.mayFollow(lastHash)) {
            guard.stop("block " + block.height() + " of the node does not follow the one that was read before:"
                    + " it is another chain");
            return;
        }
        nextHeight = block.height() + 1;
        lastHash = block.hash();
        find(block);
        // Poll again immediately, since more blocks may follow.
        lastRoundMs = Long.MIN_VALUE / 2;
    }

    private void find(final NodeBlock block) {
        guard.seen(block);
        if (!block.isServed()) {
            unservedHeight = block.height();
            book.open().forEach(transfer -> transfer.lookUpAtMs(0));
            return;
        }
        final Map<String, OpenTransfer> byTxId = new HashMap<>();
        book.open().forEach(transfer -> byTxId.put(transfer.txId(), transfer));
        for (final String id : block.transactionIds()) {
            final OpenTransfer transfer = byTxId.get(id);
            if (transfer == null) {
                continue;
            }
            if (transfer.state() == OpenTransfer.State.PREPARED) {
                early.put(transfer, block.height());
            } else {
                updates.confirmed(transfer, block.height());
            }
        }
    }

    private void onLookedUp(final Optional<NodeTransaction> found, final long nowMs) {
        if (found.isEmpty()) {
            guard.stop("the node does not know transfer " + late.id() + " (" + late.txId()
                    + ") any more: it has lost what it had accepted");
        } else if (found.get().confirmed()) {
            updates.confirmed(late, found.get().height());
            if (found.get().height() == unservedHeight) {
                // Look the next transfer up immediately, since it may be in the same block.
                lastRoundMs = Long.MIN_VALUE / 2;
            } else {
                older = client.block(found.get().height());
            }
        } else {
            findStuck(nowMs);
        }
    }

    /** Marks overdue transfers as stuck. If the oldest is still pending, so are all later ones. */
    private void findStuck(final long nowMs) {
        for (final OpenTransfer transfer : book.open()) {
            if (transfer.state() == OpenTransfer.State.PENDING
                    && nowMs - transfer.acceptedAtMs() > context.stuckAfterMs
                    && !updates.isConfirmed(transfer)) {
                updates.stuck(transfer);
            }
        }
    }
}
