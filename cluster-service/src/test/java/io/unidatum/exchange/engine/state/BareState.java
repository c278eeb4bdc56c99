package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.InstrumentTerms;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import org.agrona.concurrent.UnsafeBuffer;

/** A state with one account and one instrument, in which tests create records without commands. */
public final class BareState {
    public final ExchangeState state = new ExchangeState(1, 0);
    public final int account = state.accounts.create(7);
    final Instrument instrument = state.instruments.create(
            new InstrumentTerms(
                    1,
                    new UnsafeBuffer(new byte[20]),
                    state.assets.create(1, 1),
                    state.assets.create(2, 2),
                    10_000,
                    10_000,
                    Long.MAX_VALUE,
                    0),
            state.orders,
            null);

    public int order(final long id) {
        final int order = state.orders.create(account, instrument, 0, OrderKind.LIMIT_GTC, 1, 1);
        state.orders.identify(order, id, new ClientOrderId(), 0);
        return order;
    }
}
