package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.Side;

/** Context shared by the view's event handlers: the state, the listener, and the current event's sequence and time. */
final class ViewChanges {
    final ViewState state;
    ExchangeViewListener listener = new ExchangeViewListener() {};
    long sequence;
    long time;

    ViewChanges(final ViewState state) {
        this.state = state;
    }

    /** Returns the instrument with this id, or null if it is unknown. */
    InstrumentView instrument(final long instrumentId) {
        return state.instruments.get((int) instrumentId);
    }

    /** Sets the balance of the asset that an order holds: quote for a buy, base for a sell. */
    void setHeldAsset(
            final long accountId, final long instrumentId, final Side side, final long available, final long held) {
        final InstrumentView view = instrument(instrumentId);
        if (view != null) {
            setBalance(accountId, side == Side.BUY ? view.quoteAsset() : view.baseAsset(), available, held);
        }
    }

    void setBalance(final long accountId, final int assetId, final long available, final long held) {
        final BalanceView view = new BalanceView(accountId, assetId, available, held, sequence);
        state.put(view);
        listener.onBalance(view);
    }
}
