package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.base.IdHeap;
import io.unidatum.exchange.engine.matching.SelectedOrderIds;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.Purge;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.PurgeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PurgeStateEncoder;

/** Writes and restores the purges in progress. */
final class PurgeSnapshot {
    private PurgeSnapshot() {}

    static void write(final SnapshotOutput output, final ExchangeState state) {
        state.purges.forEach(purge -> {
            new PurgeStateEncoder()
                    .wrapAndApplyHeader(output.buffer(), 0, output.header())
                    .instrumentId(purge.instrument.id)
                    .coversBuys(purge.covers(true) ? BooleanType.TRUE : BooleanType.FALSE)
                    .coversSells(purge.covers(false) ? BooleanType.TRUE : BooleanType.FALSE);
            output.emit(PurgeStateEncoder.BLOCK_LENGTH);
        });
    }

    /** Restores a purge without the ids of its orders, which {@link #finish} adds. */
    static void read(final PurgeStateDecoder decoder, final ExchangeState state) {
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        SnapshotReader.check(instrument != null, "a purge has an unknown instrument");
        final boolean coversAnySide =
                decoder.coversBuys() == BooleanType.TRUE || decoder.coversSells() == BooleanType.TRUE;
        final Purge purge = state.purges.begin(instrument, coversAnySide || !state.tradesAroundOverdueOrders());
        if (decoder.coversBuys() == BooleanType.TRUE) {
            purge.cover(true, new IdHeap());
        }
        if (decoder.coversSells() == BooleanType.TRUE) {
            purge.cover(false, new IdHeap());
        }
    }

    /** Finds the covered orders of all restored purges in one scan. */
    static void finish(final ExchangeState state) {
        if (state.purges.isEmpty()) {
            return;
        }
        final SelectedOrderIds selection = new SelectedOrderIds(state, order -> isCovered(state.orders, order));
        state.purges.forEach(purge -> {
            refill(purge, true, selection);
            refill(purge, false, selection);
        });
    }

    private static boolean isCovered(final OrderRecords orders, final int order) {
        final Instrument instrument = orders.instrument(order);
        return instrument.isClosedByPurge() && instrument.purge().covers(orders.isBuy(order));
    }

    private static void refill(final Purge purge, final boolean isBuy, final SelectedOrderIds selection) {
        if (purge.covers(isBuy)) {
            purge.cover(isBuy, selection.ids(purge.instrument, isBuy));
        }
    }
}
