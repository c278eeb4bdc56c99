package io.unidatum.exchange.gateway.core.market;

/** Creates hubs that a test feeds by hand. */
public final class TestHubs {
    private TestHubs() {}

    /** Returns a hub that is never behind the journal, and offers neither level 3 nor large snapshots. */
    public static MarketHub withoutOrders() {
        return new MarketHub(null, null, () -> false, true);
    }
}
