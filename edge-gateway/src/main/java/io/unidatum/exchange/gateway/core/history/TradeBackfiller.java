package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Backfills the hub with trades from before the gateway started, when a request needs more than the feed has delivered.
 * Thread safe.
 */
final class TradeBackfiller {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    private final MarketHub hub;
    private final Executor hubLoop;
    private final History history;
    private final AtomicBoolean isRetrying = new AtomicBoolean();
    private volatile long retryNs = System.nanoTime();

    /** A null history disables the backfill. */
    TradeBackfiller(final MarketHub hub, final Executor hubLoop, final History history) {
        this.hub = hub;
        this.hubLoop = hubLoop;
        this.history = history;
    }

    /** Ensures that the hub has the last {@code count} trades. Completes with false if some may be missing. */
    CompletableFuture<Boolean> complete(final InstrumentInfo instrument, final int count) {
        if (history == null) {
            return CompletableFuture.completedFuture(true);
        }
        return CompletableFuture.supplyAsync(() -> hub.lastUnknownTrade(instrument, count), hubLoop)
                .thenCompose(last -> last == 0 ? CompletableFuture.completedFuture(true) : read(instrument, last));
    }

    private CompletableFuture<Boolean> read(final InstrumentInfo instrument, final long lastSequence) {
        if (System.nanoTime() - retryNs >= 0) {
            return query(instrument, lastSequence, TIMEOUT).exceptionally(failure -> {
                retryNs = System.nanoTime() + PAUSE_NS;
                return false;
            });
        }
        // Back off after a failure, so that an outage does not slow down every request. While the database responds,
        // one request at a time still tries, without waiting for the ledger, so that the recovery shows at once.
        if (!history.isResponding() || !isRetrying.compareAndSet(false, true)) {
            return CompletableFuture.completedFuture(false);
        }
        return query(instrument, lastSequence, Duration.ZERO).handle((isRead, failure) -> {
            isRetrying.set(false);
            return failure == null;
        });
    }

    private CompletableFuture<Boolean> query(
            final InstrumentInfo instrument, final long lastSequence, final Duration wait) {
        final History.Need need = new History.Need(hub.restartSequence(), wait);
        return history.trades(instrument.instrumentId(), lastSequence, MarketHub.MAX_TRADES, need)
                .thenApplyAsync(
                        trades -> {
                            hub.addPastTrades(instrument, trades);
                            return true;
                        },
                        hubLoop);
    }
}
