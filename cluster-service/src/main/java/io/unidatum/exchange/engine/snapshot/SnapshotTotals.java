package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.trading.OrderRecords;

/**
 * Checks that the totals copied by a {@link SnapshotCapture} match those of the state when the snapshot began. If a
 * change to balances or orders bypassed the write barrier, the snapshot fails while it is taken rather than when a node
 * loads it.
 */
final class SnapshotTotals {
    private final OrderRecords orders;
    private final long[] missingSupply;
    private final long[] missingHolds;
    private long missingOrders;

    SnapshotTotals(final ExchangeState state) {
        this.orders = state.orders;
        missingSupply = new long[EngineLimits.MAX_ASSETS];
        missingHolds = new long[EngineLimits.MAX_ASSETS];
        missingOrders = state.openOrders.size();
        for (final Asset asset : state.assets.sorted()) {
            missingSupply[asset.slot] = asset.supply();
        }
    }

    void onBalance(final Asset asset, final long available, final long held) {
        missingSupply[asset.slot] -= available + held;
        missingHolds[asset.slot] += held;
    }

    void onOrder(final int order) {
        missingOrders--;
        onHold(orders.heldAsset(order), orders.hold(order));
    }

    void onHold(final Asset asset, final long hold) {
        missingHolds[asset.slot] -= hold;
    }

    void verify() {
        SnapshotReader.check(missingOrders == 0, "orders are missing");
        for (int slot = 0; slot < missingSupply.length; slot++) {
            SnapshotReader.check(missingSupply[slot] == 0, "its balances do not add up to the supply");
            SnapshotReader.check(missingHolds[slot] == 0, "its holds and orders differ");
        }
    }
}
