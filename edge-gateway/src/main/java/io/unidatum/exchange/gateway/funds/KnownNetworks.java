package io.unidatum.exchange.gateway.funds;

import io.unidatum.exchange.gateway.view.AssetNetworks;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;

/**
 * The assets' networks, as the ledger adapter said last. They are asked for in the background, so that an adapter that
 * is away holds up no withdrawal. Thread safe.
 */
public final class KnownNetworks {
    private static final long ASK_EVERY_MS = 2_000;

    private final LedgerClient ledger;
    private volatile AssetNetworks known = AssetNetworks.UNHEARD;
    private CompletableFuture<AssetNetworks> question = CompletableFuture.completedFuture(known);

    private KnownNetworks(final LedgerClient ledger) {
        this.ledger = ledger;
    }

    /** Begins to ask, until Vert.x is closed. */
    public static KnownNetworks follow(final Vertx vertx, final LedgerClient ledger) {
        final KnownNetworks networks = new KnownNetworks(ledger);
        networks.ask();
        vertx.setPeriodic(ASK_EVERY_MS, timer -> networks.ask());
        return networks;
    }

    /** For those who cannot wait. */
    public AssetNetworks now() {
        return known;
    }

    /** Waits for the adapter only if it has never answered; never fails. */
    public CompletableFuture<AssetNetworks> get() {
        return known == AssetNetworks.UNHEARD ? ask() : CompletableFuture.completedFuture(known);
    }

    /** Whoever comes while a question is under way shares its answer. */
    private synchronized CompletableFuture<AssetNetworks> ask() {
        if (question.isDone()) {
            question = ledger.get("/internal/networks").handle((answer, failure) -> {
                if (failure == null) {
                    known = new AssetNetworks(answer.path("networks"));
                }
                return known;
            });
        }
        return question;
    }
}
