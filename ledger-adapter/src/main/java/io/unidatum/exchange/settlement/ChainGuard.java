package io.unidatum.exchange.settlement;

import io.unidatum.exchange.settlement.decoin.DecoinNodeClient;
import io.unidatum.exchange.settlement.decoin.NodeBlock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Watches that the node is there and still has the chain that the records are about: one of its blocks, the anchor,
 * stays what it is. How long the chain is, is asked for only when something seems wrong: new blocks tell it. Nothing is
 * sent to a node that is not trusted. Never blocks.
 */
final class ChainGuard {
    private static final int CHECK_RETRIES = 2;

    private final SettlementContext context;
    private final DecoinNodeClient client;
    private CompletableFuture<Long> height;
    private CompletableFuture<Optional<NodeBlock>> block;
    private Anchor anchor;
    private Anchor askedFor;
    private long seenHeight;
    /** What was seen when the node was asked: a block that comes while it answers is no height that it had before. */
    private long seenWhenAsked;

    private long nodeHeight = -1;
    private boolean trusted;
    private long verifiedAtMs = Long.MIN_VALUE;
    private long askedAtMs;
    private long nextCheckMs;
    private String suspicion = "the node has not been checked yet";
    private String verdict;
    private boolean suspectedMeanwhile;
    private boolean asked;

    ChainGuard(
            final SettlementContext context,
            final DecoinNodeClient client,
            final long seenHeight,
            final Optional<Anchor> anchor) {
        this.context = context;
        this.client = client;
        this.seenHeight = seenHeight;
        this.anchor = anchor.orElse(null);
    }

    /** Something went wrong: the node is asked before anything else is sent to it. */
    void recheck(final String what) {
        trusted = false;
        suspicion = what;
        suspectedMeanwhile = true;
        nextCheckMs = 0;
    }

    /** The chain is not the one of the records, or not sound: settlement must stop. */
    void stop(final String why) {
        trusted = false;
        verdict = verdict == null ? why : verdict;
    }

    /** Settlement stays stopped, now for another reason. */
    void stayStopped(final String why) {
        verdict = why;
    }

    /** Why settlement must stop; null while there is no reason. */
    String verdict() {
        return verdict;
    }

    /** {@return true while requests may be made} */
    boolean isTrusted() {
        return trusted && verdict == null;
    }

    /** What is wrong while the node is not trusted. */
    String suspicion() {
        return suspicion;
    }

    /** {@return index of the newest block that is known, -1 before the node has answered} */
    long nodeHeight() {
        return nodeHeight;
    }

    /** {@return when the node was asked for the last good answer, ms} */
    long verifiedAtMs() {
        return verifiedAtMs;
    }

    /** A block was read: it is there from now on. */
    void seen(final NodeBlock newBlock) {
        nodeHeight = Math.max(nodeHeight, newBlock.height());
        seenHeight = Math.max(seenHeight, newBlock.height());
        if (newBlock.height() > 0 && (anchor == null || anchor.isWorseThan(newBlock))) {
            anchor = Anchor.of(newBlock);
        }
    }

    /** Asks the node at the next step whether it still has the anchor: quick, also on a long chain. */
    void checkNow() {
        asked = true;
    }

    /** One step; returns the work done. */
    int doWork(final long nowMs) {
        if (height != null || block != null) {
            if ((height != null && !height.isDone()) || (block != null && !block.isDone())) {
                return 0;
            }
            collect(nowMs);
            return 1;
        }
        final boolean due = nowMs >= nextCheckMs;
        if (!due && !asked) {
            return 0;
        }
        if (due) {
            nextCheckMs = nowMs + CHECK_RETRIES * context.retryMs;
        }
        if (!trusted || anchor == null) {
            height = client.height(seenHeight);
            seenWhenAsked = seenHeight;
        }
        asked = false;
        askedAtMs = nowMs;
        suspectedMeanwhile = false;
        askedFor = anchor;
        block = anchor == null ? null : client.block(anchor.height());
        return 1;
    }

    private void collect(final long nowMs) {
        final CompletableFuture<Long> heightAnswer = height;
        final CompletableFuture<Optional<NodeBlock>> blockAnswer = block;
        height = null;
        block = null;
        try {
            if (heightAnswer != null && heightAnswer.join() < seenWhenAsked) {
                nodeHeight = heightAnswer.join();
                stop("the node's height went back from " + seenWhenAsked + " to " + nodeHeight);
                return;
            }
            if (blockAnswer != null && !askedFor.isIn(blockAnswer.join())) {
                if (heightAnswer == null) {
                    recheck("the node no longer has block " + askedFor.height() + " as it was");
                } else {
                    stop("the node no longer has " + askedFor + ": it is another chain");
                }
                return;
            }
            if (heightAnswer != null) {
                nodeHeight = Math.max(nodeHeight, heightAnswer.join());
                seenHeight = Math.max(seenHeight, nodeHeight);
            }
            if (blockAnswer != null && !anchor.isKnown()) {
                anchor = Anchor.of(blockAnswer.join().orElseThrow());
            }
            verifiedAtMs = askedAtMs;
            trusted = !suspectedMeanwhile;
        } catch (final CompletionException ex) {
            recheck(client.url() + " does not answer: " + ex.getCause());
            nextCheckMs = nowMs + context.retryMs;
        }
    }

    /**
     * A block by which the chain is known.
     *
     * @param hash of it; null while only a transfer is known that it must hold.
     * @param txId of that transfer, else null.
     * @param size how many transactions it has: it is read each time.
     */
    record Anchor(long height, String hash, String txId, int size) {
        private static final int MAX_AGE = 1_000;

        static Anchor of(final NodeBlock block) {
            return new Anchor(
                    block.height(), block.hash(), null, block.transactions().size());
        }

        /** The newest confirmed transfer by the records. */
        static Anchor of(final String txId, final long height) {
            return new Anchor(height, null, txId, Integer.MAX_VALUE);
        }

        boolean isKnown() {
            return hash != null;
        }

        boolean isIn(final Optional<NodeBlock> block) {
            return block.isPresent()
                    && (hash == null
                            ? block.get().transactionIds().contains(txId)
                            : hash.equals(block.get().hash()));
        }

        boolean isWorseThan(final NodeBlock block) {
            return isKnown() && (block.transactions().size() <= size || block.height() > height + MAX_AGE);
        }

        @Override
        public String toString() {
            return hash == null ? "confirmed transfer " + txId : "block " + height + " as it was";
        }
    }
}
