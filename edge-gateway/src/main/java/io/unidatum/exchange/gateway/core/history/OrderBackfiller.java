package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderBackfill;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Backfills the open orders of a view loaded from a state image with their earlier fills and timestamps from
 * PostgreSQL. It retries until all are complete; meanwhile, responses carry {@code fills_pending}.
 */
public final class OrderBackfiller {
    private static final int BATCH_SIZE = 500;
    private static final Duration WAIT = Duration.ofSeconds(3);

    private final ReadModel readModel;
    private final History history;
    /** Completes when the current backfill has finished. Confined to the read model's thread. */
    private CompletableFuture<Void> current = CompletableFuture.completedFuture(null);

    /** Creates a backfiller. {@code history} is null if PostgreSQL is not configured. */
    public OrderBackfiller(final ReadModel readModel, final History history) {
        this.readModel = readModel;
        this.history = history;
    }

    /**
     * Starts the backfill of a newly loaded view, and completes when it has finished. Runs on the read model's thread.
     */
    public CompletableFuture<Void> onLoaded(final ExchangeView loaded) {
        if (history != null) {
            current.cancel(false);
            current = new CompletableFuture<>();
            proceed(new Backfill(loaded, new History.Need(loaded.sequence(), WAIT), loaded.openOrderIds(), current), 0);
        }
        return current;
    }

    /** A backfill in progress. The order ids are sorted, so that each batch reads neighbouring rows. */
    private record Backfill(ExchangeView view, History.Need need, long[] orderIds, CompletableFuture<Void> done) {}

    private void proceed(final Backfill backfill, final int from) {
        if (from == backfill.orderIds().length) {
            backfill.done().complete(null);
            return;
        }
        final int to = Math.min(from + BATCH_SIZE, backfill.orderIds().length);
        final List<Long> batch = Arrays.stream(backfill.orderIds(), from, to)
                .filter(orderId -> backfill.view().order(orderId) != null)
                .boxed()
                .toList();
        history.retryUntilSuccess(() -> read(backfill, batch))
                .thenAccept(pasts -> readModel.execute(() -> {
                    if (!backfill.done().isCancelled()) {
                        pasts.forEach(backfill.view()::restore);
                        proceed(backfill, to);
                    }
                }));
    }

    private CompletableFuture<List<OrderBackfill>> read(final Backfill backfill, final List<Long> batch) {
        return batch.isEmpty() || backfill.done().isCancelled()
                ? CompletableFuture.completedFuture(List.of())
                : history.pasts(batch, backfill.need());
    }
}
