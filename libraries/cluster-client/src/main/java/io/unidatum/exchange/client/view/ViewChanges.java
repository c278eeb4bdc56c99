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

    /**
     * Records an event's instrument sequence, unless it is 0, which means that the book did not change. Returns the
     * instrument, or null if it is unknown.
     */
    InstrumentView bookChanged(final long instrumentId, final long instrumentSequence) {
        final InstrumentView view = state.instruments.get((int) instrumentId);
        if (view != null && instrumentSequence != 0) {
            view.instrumentSequence(instrumentSequence);
        }
        return view;
    }

    AccountView accountChanged(final long accountId, final long accountSequence) {
        final AccountView view = state.accountOf(accountId);
        view.accountSequence(accountSequence);
        return view;
    }

    /** Sets the balance of the asset that an order holds: quote for a buy, base for a sell. */
    void setHeldAsset(
            final long accountId, final long instrumentId, final Side side, final long available, final long held) {
        final InstrumentView view = state.instruments.get((int) instrumentId);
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
