package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.BalancesDecoder;
import java.util.ArrayList;
import java.util.List;

/**
 * One page of balances from the state machine. An account's balances are never split across pages.
 *
 * @param sequence the last event that the balances reflect.
 * @param timeNs cluster time in ns.
 * @param nextCursor the cursor of the next page; 0 if this is the last.
 * @param entries the balances; may be empty even if more pages follow.
 */
public record BalancesPage(long sequence, long timeNs, long nextCursor, List<Entry> entries) {
    /** A balance, in units of 10<sup>-8</sup> of the asset. */
    public record Entry(long account, int assetId, long available, long held) {}

    static BalancesPage of(final BalancesDecoder response) {
        final List<Entry> entries = new ArrayList<>();
        for (final BalancesDecoder.EntriesDecoder entry : response.entries()) {
            entries.add(new Entry(entry.account(), entry.assetId(), entry.available(), entry.held()));
        }
        return new BalancesPage(response.lastSequence(), response.time(), response.nextCursor(), List.copyOf(entries));
    }
}
