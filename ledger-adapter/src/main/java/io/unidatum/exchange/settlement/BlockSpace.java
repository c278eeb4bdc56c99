package io.unidatum.exchange.settlement;

import io.unidatum.exchange.settlement.decoin.DecoinNodeClient;
import io.unidatum.exchange.settlement.decoin.NodeTransaction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * What may be made pending. A block that carries too much is never mined, and jams the node for good; what counts is
 * all that is pending, of whomever, and the block's own reward. So room is left for both, and for what others send
 * before the next block: half of it. Never blocks on the node.
 */
final class BlockSpace {
    private static final long REWARD = 50;
    private static final int PART_OF_OURS = 2;
    private static final long VALID_MS = 1_000;

    private final SettlementContext context;
    private final DecoinNodeClient client;
    private final WalletBook book;
    private final NodeSurvey survey;
    private CompletableFuture<List<NodeTransaction>> mempool;
    private long othersPending;
    private long askedAtMs = Long.MIN_VALUE / 2;
    private long unansweredAtMs;
    private long knownAtMs = Long.MIN_VALUE / 2;
    private boolean isWanted;

    BlockSpace(
            final SettlementContext context,
            final DecoinNodeClient client,
            final WalletBook book,
            final NodeSurvey survey) {
        this.context = context;
        this.client = client;
        this.book = book;
        this.survey = survey;
    }

    /** What a block carries, the reward included, base units. */
    long carries() {
        return context.blockCap == null ? survey.carries() : Math.min(context.blockCap, survey.carries());
    }

    /** {@return true if what others have pending is known as of a moment ago; else it is asked for} */
    boolean isKnown(final long nowMs) {
        final boolean isKnown = survey.isDone() && nowMs - knownAtMs <= VALID_MS;
        isWanted |= !isKnown;
        return isKnown;
    }

    /** Performs one step, which looks at what others have pending while that matters. Returns the work done. */
    int doWork(final long nowMs) {
        if (mempool != null) {
            if (mempool.isDone()) {
                return collect();
            }
            unansweredAtMs = nowMs;
            return 0;
        }
        final boolean isDue = isWanted || book.openCount() > 0;
        if (!isDue || !survey.isDone() || nowMs - askedAtMs < context.pollMs) {
            return 0;
        }
        askedAtMs = nowMs;
        unansweredAtMs = nowMs;
        mempool = client.mempool();
        return 1;
    }

    private int collect() {
        final CompletableFuture<List<NodeTransaction>> answer = mempool;
        mempool = null;
        if (answer.isCompletedExceptionally()) {
            return 1;
        }
        final Set<String> ours = new HashSet<>();
        book.open().forEach(transfer -> ours.add(transfer.txId()));
        long left = free();
        for (final NodeTransaction transaction : answer.join()) {
            if (!ours.contains(transaction.id())) {
                left -= Math.min(left, transaction.amount());
            }
        }
        othersPending = free() - left;
        // Not now: the answer may have waited here while this thread stood still.
        knownAtMs = unansweredAtMs;
        isWanted = false;
        return 1;
    }

    /** {@return true if others have nothing pending} */
    boolean isEmpty() {
        return othersPending == 0;
    }

    /** What transfers may sum up to beside those that are pending, base units. */
    long forTransfers() {
        return Math.max(0, Math.min(free() / PART_OF_OURS, free() - othersPending) - book.openAmount());
    }

    /** The same for one that may be the only one in its block, since it cannot be divided. Base units. */
    long forOneTransfer() {
        return book.openCount() == 0 ? Math.max(0, free() - othersPending) : forTransfers();
    }

    private long free() {
        return Math.max(0, carries() - REWARD);
    }
}
