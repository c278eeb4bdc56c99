package io.unidatum.exchange.gateway.protocol.ledger;

import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;

/**
 * Caches the networks of each asset. The ledger adapter is polled in the background, so that its outage does not delay
 * their readers. Thread safe.
 */
public final class KnownNetworks {
    private static final long POLL_INTERVAL_MS = 2_000;

    private final LedgerClient ledger;
    private volatile AssetNetworks known = AssetNetworks.NOT_LOADED;
    private CompletableFuture<AssetNetworks> pending = CompletableFuture.completedFuture(known);

    private KnownNetworks(final LedgerClient ledger) {
        this.ledger = ledger;
    }

    /** Starts polling, which continues until Vert.x is closed. */
    public static KnownNetworks follow(final Vertx vertx, final LedgerClient ledger) {
        final KnownNetworks networks = new KnownNetworks(ledger);
        networks.refresh();
        vertx.setPeriodic(POLL_INTERVAL_MS, timer -> networks.refresh());
        return networks;
    }

    /** Returns the cached networks without waiting. */
    public AssetNetworks now() {
        return known;
    }

    /** Returns the networks, waiting for the adapter only if it has never responded. Never fails. */
    public CompletableFuture<AssetNetworks> get() {
        return known == AssetNetworks.NOT_LOADED ? refresh() : CompletableFuture.completedFuture(known);
    }

    /** Refreshes the cache. Concurrent callers share one request. */
    private synchronized CompletableFuture<AssetNetworks> refresh() {
        if (pending.isDone()) {
            pending = ledger.get("/internal/networks").handle((response, failure) -> {
                if (failure == null) {
                    known = new AssetNetworks(response.path("networks"));
                }
                return known;
            });
        }
        return pending;
    }
}
