package io.unidatum.exchange.gateway.funds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * On which networks assets are paid in, as the ledger adapter said last: it changes only when an operator changes it.
 * Thread safe.
 */
public final class DepositNetworks {
    private static final long FRESH_NS = Duration.ofSeconds(10).toNanos();

    private final LedgerClient ledger;
    private final AtomicLong askedNs = new AtomicLong(System.nanoTime() - FRESH_NS);
    private volatile JsonNode known =
            Json.array().add(Json.object().put("network", "decoin").put("asset", "DEC"));

    public DepositNetworks(final LedgerClient ledger) {
        this.ledger = ledger;
    }

    /** What holds on each network of each asset; never fails. To be read only. */
    public CompletableFuture<JsonNode> all() {
        final long lastNs = askedNs.get();
        final long nowNs = System.nanoTime();
        if (nowNs - lastNs < FRESH_NS || !askedNs.compareAndSet(lastNs, nowNs)) {
            return CompletableFuture.completedFuture(known);
        }
        return ledger.get("/internal/networks")
                .thenApply(answer -> {
                    known = answer.path("networks");
                    return known;
                })
                .exceptionally(failure -> known);
    }

    /** The networks of one asset among {@link #all}, as clients see them. */
    public static ArrayNode of(final JsonNode all, final String asset) {
        final ArrayNode list = Json.array();
        for (final JsonNode each : all) {
            if (asset.equals(each.path("asset").asText())) {
                final ObjectNode network = each.deepCopy();
                network.remove("asset");
                list.add(network);
            }
        }
        return list;
    }
}
