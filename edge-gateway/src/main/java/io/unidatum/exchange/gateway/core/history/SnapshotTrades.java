package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedListener;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Loads the trades that subscribers get in their first snapshot, where these are older than the state image from which
 * the gateway has started. It queries one market at a time. Confined to the hub's event loop.
 */
public final class SnapshotTrades implements FeedListener {
    private static final long RETRY_SECONDS = 10;

    /** After this many failures in a row, the trades are loaded only when a REST request asks for them. */
    private static final int MAX_FAILURES = 60;

    private final Set<Integer> waiting = new LinkedHashSet<>();
    private final TradingHistory history;
    private final InstrumentDirectory instruments;
    private final Executor hubLoop;
    private boolean isLoading;
    private int failures;

    public SnapshotTrades(final TradingHistory history, final InstrumentDirectory instruments, final Executor hubLoop) {
        this.history = history;
        this.instruments = instruments;
        this.hubLoop = hubLoop;
    }

    @Override
    public void on(final LiveMarket market, final FeedMessage message) {
        if (message instanceof FeedMessage.Restart restart && restart.lastPrice() != 0) {
            waiting.add(restart.instrumentId());
            failures = 0;
        }
    }

    @Override
    public void onBatchEnd() {
        if (!isLoading) {
            loadNext();
        }
    }

    private void loadNext() {
        isLoading = !waiting.isEmpty() && failures < MAX_FAILURES;
        if (!isLoading) {
            return;
        }
        final Integer instrumentId = waiting.iterator().next();
        history.completeLatest(instruments.find(instrumentId), MarketHub.SNAPSHOT_TRADES)
                .whenCompleteAsync(
                        (isComplete, failure) -> onLoaded(instrumentId, failure == null && isComplete), hubLoop);
    }

    private void onLoaded(final Integer instrumentId, final boolean isComplete) {
        if (isComplete) {
            waiting.remove(instrumentId);
            failures = 0;
            loadNext();
        } else {
            failures++;
            CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS, hubLoop)
                    .execute(this::loadNext);
        }
    }
}
