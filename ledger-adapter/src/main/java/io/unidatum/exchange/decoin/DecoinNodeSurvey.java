package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeValidator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Periodically queries the node's validators, block capacity and peers. An older node without these endpoints is
 * assumed to have default settings and no peers. Never blocks.
 */
final class DecoinNodeSurvey {
    private static final long INTERVAL_MS = TimeUnit.MINUTES.toMillis(10);

    private final DecoinNodeClient client;
    private final WalletBook book;
    private final long retryMs;
    private CompletableFuture<List<NodeValidator>> validators;
    private CompletableFuture<Integer> peers;
    private long nextMs = Long.MIN_VALUE;
    private long carries = -1;
    private String advice;

    DecoinNodeSurvey(final DecoinNodeClient client, final WalletBook book, final long retryMs) {
        this.client = client;
        this.book = book;
        this.retryMs = retryMs;
    }

    /** Whether the first survey has completed. */
    boolean isDone() {
        return carries >= 0;
    }

    /** Returns a block's capacity in base units, including the reward. */
    long carries() {
        return carries;
    }

    /** Returns the reason why the node is unsuitable for an exchange; null if there is none. */
    String advice() {
        return advice;
    }

    /** Runs one step. Call only while the node is trusted. */
    int doWork(final long nowMs) {
        if (validators != null) {
            if (!validators.isDone() || !peers.isDone()) {
                return 0;
            }
            collect(nowMs);
            return 1;
        }
        if (nowMs < nextMs) {
            return 0;
        }
        validators = client.validators();
        peers = client.peers();
        return 1;
    }

    private void collect(final long nowMs) {
        final CompletableFuture<List<NodeValidator>> found = validators;
        final CompletableFuture<Integer> others = peers;
        validators = null;
        peers = null;
        nextMs = nowMs + INTERVAL_MS;
        try {
            carries = found.join().stream()
                    .mapToLong(NodeValidator::carries)
                    .min()
                    .orElse(SettlementContext.STOCK_BLOCK_CAP);
            advice = advise(found.join(), others.join());
        } catch (final CompletionException ex) {
            if (DecoinNodeClient.failure(ex).isDefinite()) {
                carries = SettlementContext.STOCK_BLOCK_CAP;
            } else {
                nextMs = nowMs + retryMs;
            }
        }
    }

    private String advise(final List<NodeValidator> found, final int others) {
        if (found.isEmpty()) {
            return "the node has no validator, so nothing is mined: start it with one";
        }
        if (found.size() > 1 || others > 0) {
            return "the node is not alone (" + found.size() + " validators, " + others
                    + " peers): they cannot mine signed transfers, and "
                    + "can replace its chain. Start it without peers";
        }
        if (book.isOurs(found.get(0).address())) {
            return "the node's validator has the address of a wallet of the exchange, "
                    + found.get(0).address() + ": give it another address";
        }
        return null;
    }
}
