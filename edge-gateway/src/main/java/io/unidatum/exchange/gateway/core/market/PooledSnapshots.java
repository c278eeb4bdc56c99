package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Encodes snapshots on the threads for large answers. A snapshot is copied only when its turn has come, so that few
 * updates have to wait behind it.
 *
 * @param loop the hub's event loop.
 */
public record PooledSnapshots(LargeAnswers answers, Executor loop) implements SnapshotBuilder {
    /** Stands for the account of all subscribers. They have a share of their own, apart from public requests. */
    public static final long SUBSCRIBERS = -1;

    @Override
    public void build(final Job job) {
        answers.<MarketMessage>partInTurn(
                        SUBSCRIBERS,
                        () -> job.isCancelled()
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.supplyAsync(job::copy, loop))
                .thenAccept(message -> {
                    if (message != null) {
                        job.encode(message);
                    }
                    loop.execute(() -> job.send(message));
                })
                .exceptionally(failure -> {
                    Failures.errorOrLog(failure, "market_snapshot_failed");
                    return null;
                });
    }
}
