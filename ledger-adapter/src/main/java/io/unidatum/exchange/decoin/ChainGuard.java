package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeBlock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Checks that the node is reachable and still on the recorded chain, by verifying that one block, the anchor, is
 * unchanged. The height normally comes from new blocks, and is queried only after a problem or without an anchor. No
 * transfer is sent while the node is untrusted. Never blocks.
 *
 * <p>Every window also asks for a check. If the anchor is large, as after a restart under load, these checks read an
 * older, small block instead: a node that has restarted has lost that one, too.
 */
final class ChainGuard {
    private static final int CHECK_RETRIES = 2;

    /** The search for a small block reads the chain from its start, before trading began, up to this height. */
    private static final int MAX_CANDIDATES = 16;

    private final SettlementContext context;
    private final DecoinNodeClient client;
    private CompletableFuture<Long> height;
    private CompletableFuture<Optional<NodeBlock>> block;
    private CompletableFuture<Optional<NodeBlock>> candidate;
    private int candidates;
    private Anchor anchor;
    private Anchor smallBlock;
    private Anchor requestedAnchor;
    private long seenHeight;
    /** The known height when the request was sent. A block that arrives meanwhile must not look like a rollback. */
    private long heightAtRequest;

    private long nodeHeight = -1;
    private long firstHeight = Long.MAX_VALUE;

    /** The anchor is a transfer in an unserved block. Only a slow lookup can check it, so any block replaces it. */
    private boolean isAnchorUnserved;

    private boolean trusted;
    private long verifiedAtMs = Long.MIN_VALUE;
    private long requestedAtMs;
    private long nextCheckMs;
    private String suspicion = "the node has not been checked yet";
    private String verdict;
    private boolean suspectedMeanwhile;
    private boolean isCheckRequested;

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

    /** Marks the node as untrusted until it has been verified again. */
    void recheck(final String what) {
        trusted = false;
        suspicion = what;
        suspectedMeanwhile = true;
        nextCheckMs = 0;
    }

    /** Stops settlement because the chain contradicts the records. The first reason is kept. */
    void stop(final String why) {
        trusted = false;
        verdict = verdict == null ? why : verdict;
    }

    /** Replaces the reason why settlement is stopped. */
    void stayStopped(final String why) {
        verdict = why;
    }

    /** Returns the reason why settlement must stop; null if there is none. */
    String verdict() {
        return verdict;
    }

    /** {@return true while requests may be made} */
    boolean isTrusted() {
        return trusted && verdict == null;
    }

    /** Returns the reason why the node is currently untrusted. */
    String suspicion() {
        return suspicion;
    }

    /** Returns the height of the latest known block; -1 before the node's first response. */
    long nodeHeight() {
        return nodeHeight;
    }

    /** Returns the height at the first successful check; {@code Long.MAX_VALUE} before it. */
    long firstHeight() {
        return firstHeight;
    }

    /** Returns the time at which the last successful check was requested, in ms. */
    long verifiedAtMs() {
        return verifiedAtMs;
    }

    /** Records a block that the node must keep from now on, and considers it as the new anchor. */
    void seen(final NodeBlock newBlock) {
        nodeHeight = Math.max(nodeHeight, newBlock.height());
        seenHeight = Math.max(seenHeight, newBlock.height());
        if (newBlock.isServed()
                && newBlock.height() > 0
                && (anchor == null || isAnchorUnserved || anchor.isWorseThan(newBlock))) {
            anchor = Anchor.of(newBlock);
            isAnchorUnserved = false;
        }
        keepIfSmall(newBlock);
    }

    /** Requests an anchor check in the next step. It is fast even on a long chain. */
    void checkNow() {
        isCheckRequested = true;
    }

    /** Runs one step and returns the work count. */
    int doWork(final long nowMs) {
        if (height != null || block != null) {
            if (isUnderWay(height) || isUnderWay(block) || isUnderWay(candidate)) {
                return 0;
            }
            collect(nowMs);
            return 1;
        }
        final boolean due = nowMs >= nextCheckMs;
        if (!due && !isCheckRequested) {
            return 0;
        }
        if (due) {
            nextCheckMs = nowMs + CHECK_RETRIES * context.retryMs;
        }
        if (!trusted || anchor == null) {
            height = client.height(seenHeight);
            heightAtRequest = seenHeight;
        }
        isCheckRequested = false;
        requestedAtMs = nowMs;
        suspectedMeanwhile = false;
        final boolean isAnchorLarge = anchor != null && !anchor.isSmall();
        requestedAnchor = isAnchorLarge && smallBlock != null && trusted && !due ? smallBlock : anchor;
        block = requestedAnchor == null ? null : read(requestedAnchor);
        if (isAnchorLarge && anchor.isKnown() && smallBlock == null && candidates < MAX_CANDIDATES) {
            // It is requested with the anchor, and counts only if that check passes, so it is of the same chain.
            candidate = client.block(++candidates);
        }
        return 1;
    }

    private CompletableFuture<Optional<NodeBlock>> read(final Anchor which) {
        return which.isKnown() ? client.block(which.height()) : client.blockWith(which.height(), which.txId());
    }

    private static boolean isUnderWay(final CompletableFuture<?> response) {
        return response != null && !response.isDone();
    }

    private static boolean isUnserved(final Optional<NodeBlock> found) {
        return found.isPresent() && !found.get().isServed();
    }

    private void keepIfSmall(final NodeBlock found) {
        // The genesis block may be the same on every chain.
        if (found.isServed() && found.height() > 0 && Anchor.of(found).isSmall()) {
            smallBlock = Anchor.of(found);
        }
    }

    private void collect(final long nowMs) {
        final CompletableFuture<Long> heightResponse = height;
        final CompletableFuture<Optional<NodeBlock>> blockResponse = block;
        final CompletableFuture<Optional<NodeBlock>> candidateResponse = candidate;
        height = null;
        block = null;
        candidate = null;
        try {
            if (heightResponse != null && heightResponse.join() < heightAtRequest) {
                nodeHeight = heightResponse.join();
                stop("the node's height went back from " + heightAtRequest + " to " + nodeHeight);
                return;
            }
            if (blockResponse != null && !requestedAnchor.isIn(blockResponse.join())) {
                smallBlock = null;
                // A block that was served before and now fails is no evidence of another chain.
                if (heightResponse == null || requestedAnchor.isKnown() && isUnserved(blockResponse.join())) {
                    recheck("the node no longer has block " + requestedAnchor.height() + " as it was");
                } else {
                    stop("the node no longer has " + requestedAnchor + ": it is another chain");
                }
                return;
            }
            if (heightResponse != null) {
                nodeHeight = Math.max(nodeHeight, heightResponse.join());
                seenHeight = Math.max(seenHeight, nodeHeight);
            }
            if (blockResponse != null && !anchor.isKnown()) {
                isAnchorUnserved = isUnserved(blockResponse.join());
                anchor = isAnchorUnserved
                        ? anchor
                        : Anchor.of(blockResponse.join().orElseThrow());
            }
            if (candidateResponse != null) {
                candidateResponse.join().ifPresent(this::keepIfSmall);
            }
            firstHeight = Math.min(firstHeight, nodeHeight);
            verifiedAtMs = requestedAtMs;
            trusted = !suspectedMeanwhile;
        } catch (final CompletionException ex) {
            recheck(client.url() + " does not answer: " + ex.getCause());
            nextCheckMs = nowMs + context.retryMs;
        }
    }

    /**
     * A block that identifies the chain.
     *
     * @param hash the block hash; null while the block is identified only by a transfer that it must contain.
     * @param txId that transfer's id; null once the hash is known.
     * @param size the number of transactions. Small blocks are preferred, since each check reads the anchor.
     */
    record Anchor(long height, String hash, String txId, int size) {
        private static final int MAX_AGE = 1_000;
        private static final int SMALL_SIZE = 32;

        static Anchor of(final NodeBlock block) {
            return new Anchor(
                    block.height(), block.hash(), null, block.transactions().size());
        }

        /** Creates an anchor from the latest confirmed transfer in the records. */
        static Anchor of(final String txId, final long height) {
            return new Anchor(height, null, txId, Integer.MAX_VALUE);
        }

        boolean isKnown() {
            return hash != null;
        }

        boolean isSmall() {
            return size <= SMALL_SIZE;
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
