package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Limits the total amount of pending transfers. A DeCoin block has a cap on the amount that it carries. If the whole
 * mempool plus the block reward exceeds the cap, the node stops mining permanently. Settlement therefore subtracts the
 * reward and third-party transfers, and normally uses at most half the capacity, to leave room for transfers that
 * arrive before the next block. Never blocks on the node.
 */
final class BlockSpace {
    private static final long REWARD = 50;
    private static final int CAPACITY_DIVISOR = 2;
    private static final long VALID_MS = 1_000;

    private final SettlementContext context;
    private final DecoinNodeClient client;
    private final WalletBook book;
    private final DecoinNodeSurvey survey;
    private CompletableFuture<List<NodeTransaction>> mempool;
    private long othersPending;
    private long requestedAtMs = Long.MIN_VALUE / 2;
    private long lastPendingAtMs;
    private long knownAtMs = Long.MIN_VALUE / 2;
    private boolean isWanted;

    BlockSpace(
            final SettlementContext context,
            final DecoinNodeClient client,
            final WalletBook book,
            final DecoinNodeSurvey survey) {
        this.context = context;
        this.client = client;
        this.book = book;
        this.survey = survey;
    }

    /** Returns a block's capacity in base units, including the reward. */
    long carries() {
        return context.blockCap == null ? survey.carries() : Math.min(context.blockCap, survey.carries());
    }

    /** Whether the third-party pending amount is recent enough to use. If not, schedules a refresh. */
    boolean isKnown(final long nowMs) {
        final boolean isKnown = survey.isDone() && nowMs - knownAtMs <= VALID_MS;
        isWanted |= !isKnown;
        return isKnown;
    }

    /** Polls the mempool while transfers are open or planned. Returns the work count. */
    int doWork(final long nowMs) {
        if (mempool != null) {
            if (mempool.isDone()) {
                return collect();
            }
            lastPendingAtMs = nowMs;
            return 0;
        }
        final boolean isDue = isWanted || book.openCount() > 0;
        if (!isDue || !survey.isDone() || nowMs - requestedAtMs < context.pollMs) {
            return 0;
        }
        requestedAtMs = nowMs;
        lastPendingAtMs = nowMs;
        mempool = client.mempool();
        return 1;
    }

    private int collect() {
        final CompletableFuture<List<NodeTransaction>> response = mempool;
        mempool = null;
        if (response.isCompletedExceptionally()) {
            return 1;
        }
        final Set<String> ours = new HashSet<>();
        book.open().forEach(transfer -> ours.add(transfer.txId()));
        long left = free();
        for (final NodeTransaction transaction : response.join()) {
            if (!ours.contains(transaction.id())) {
                left -= Math.min(left, transaction.amount());
            }
        }
        othersPending = free() - left;
        // Use the last time the request was seen pending: the response may be stale if this thread was paused.
        knownAtMs = lastPendingAtMs;
        isWanted = false;
        return 1;
    }

    /** Whether no third-party amounts are pending. */
    boolean isEmpty() {
        return othersPending == 0;
    }

    /** Returns the total amount available for new transfers, in base units. */
    long forTransfers() {
        return Math.max(0, Math.min(free() / CAPACITY_DIVISOR, free() - othersPending) - book.openAmount());
    }

    /**
     * Returns the maximum amount of a transfer that cannot be split, in base units. It may fill the block if the
     * exchange has no other open transfer.
     */
    long forOneTransfer() {
        return book.openCount() == 0 ? Math.max(0, free() - othersPending) : forTransfers();
    }

    private long free() {
        return Math.max(0, carries() - REWARD);
    }
}
