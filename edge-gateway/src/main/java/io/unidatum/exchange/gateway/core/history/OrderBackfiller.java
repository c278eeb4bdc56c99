package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.time.Duration;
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

    /** The history is null without PostgreSQL. */
    public OrderBackfiller(final ReadModel readModel, final History history) {
        this.readModel = readModel;
        this.history = history;
    }

    /**
     * Starts the backfill of a newly loaded view, and completes when it has finished. Runs on the read model's thread.
     */
    public CompletableFuture<Void> onLoaded(final ExchangeView loaded) {
        final List<Long> orderIds = loaded.accounts().stream()
                .flatMap(account -> account.openOrders().stream())
                .map(OrderView::orderId)
                .toList();
        return history == null
                ? CompletableFuture.completedFuture(null)
                : complete(loaded, new History.Need(loaded.sequence(), WAIT), orderIds);
    }

    private CompletableFuture<Void> complete(
            final ExchangeView view, final History.Need need, final List<Long> orderIds) {
        if (orderIds.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        final int count = Math.min(BATCH_SIZE, orderIds.size());
        return history.retryUntilSuccess(() -> history.pasts(orderIds.subList(0, count), need))
                .thenCompose(pasts -> readModel.execute(() -> pasts.forEach(view::restore)))
                .thenCompose(done -> complete(view, need, orderIds.subList(count, orderIds.size())));
    }
}
