package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;
import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.rules.OrderRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;

/** Restores open orders to their places in the order book or the trigger book. */
final class OrderSnapshotReader {
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final long[] held = new long[EngineLimits.MAX_ASSETS];
    private final ExchangeState state;
    private final OrderRecords orders;
    private long openLegs;

    OrderSnapshotReader(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
    }

    /** The total hold in an asset of the orders read so far. */
    long held(final Asset asset) {
        return held[asset.slot];
    }

    /** Whether every OCO leg has been linked to its partner. */
    boolean areLegsLinked() {
        return openLegs == 0;
    }

    void read(final OrderStateDecoder decoder) {
        final int owner = state.accounts.get(decoder.account());
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        check(owner != NO_ACCOUNT && instrument != null, "an order refers to an unknown account or instrument");
        final int order = orders.create(
                owner,
                instrument,
                (decoder.side() == Side.BUY ? BookSide.BUY : BookSide.SELL).ordinal(),
                OrderKind.of(decoder.orderType(), decoder.timeInForce()),
                instrument.ticks(decoder.price()),
                instrument.lots(decoder.leaves()));
        check(orders.price(order) > 0 && orders.leaves(order) > 0, "an order has no price or quantity");
        clientOrderId
                .read(decoder.buffer(), decoder.offset() + OrderStateDecoder.clientOrderIdEncodingOffset())
                .hashFor(state.hashing, decoder.account());
        orders.identify(order, decoder.orderId(), clientOrderId, decoder.acceptedTime());
        orders.rates(order, decoder.makerRate(), decoder.takerRate());
        orders.hold(order, decoder.hold());
        state.extras.restoreFills(
                order,
                instrument.lots(decoder.quantity()) - orders.leaves(order),
                decoder.makerNotional(),
                decoder.takerNotional(),
                decoder.fee());
        OrderPlace place = OrderPlace.BOOK;
        if (decoder.actingVersion() > 0) {
            readTerms(decoder, order);
            place = decoder.place();
        }
        put(decoder, order, place);
        state.openOrders.restore(order);
        if (state.terms.expireTime(order) != 0) {
            state.deadlines.addExpiry(instrument, order);
        }
        held[state.orders.heldAsset(order).slot] += state.orders.hold(order);
    }

    private void readTerms(final OrderStateDecoder decoder, final int order) {
        final Instrument instrument = state.orders.instrument(order);
        final long display = instrument.lots(decoder.displayQuantity());
        final int flags = decoder.flags().getRaw();
        final Prevention prevention = SelfTrades.prevention(decoder.selfTradePrevention());
        check(prevention != null, "an order has an unknown self-trade prevention mode");
        if (flags != 0 || state.orders.isConditional(order)) {
            state.orders.makeSpecial(order, flags, prevention);
        } else {
            state.orders.prevention(order, prevention);
        }
        if (display != 0) {
            state.orders.iceberg(order, display);
            state.orders.visible(order, instrument.lots(decoder.visible()));
        }
        state.terms.stopTicks(order, instrument.ticks(decoder.stopPrice()));
        state.terms.trailingOffset(order, decoder.trailingOffset());
        state.terms.trailingRate(order, decoder.trailingRate());
        state.terms.trailingPeak(order, instrument.ticks(decoder.trailingPeak()));
        state.terms.expireTime(order, decoder.expireTime());
        state.extras.connectionId(order, decoder.connectionId());

        if (decoder.linkedOrderId() != 0) {
            link(order, decoder.linkedOrderId());
        }
    }

    private static long publicId(final OrderStateDecoder decoder) {
        return decoder.publicId() == OrderStateDecoder.publicIdNullValue() ? 0 : decoder.publicId();
    }

    /** Links an OCO pair when the second of its legs is read. */
    private void link(final int order, final long linkedOrderId) {
        final int other = state.openOrders.get(linkedOrderId);
        if (other == NO_ORDER) {
            openLegs++;
            return;
        }
        check(state.terms.linked(other) == NO_ORDER, "an order is linked to one of another pair");
        openLegs--;
        state.terms.link(order, other);
    }

    private void put(final OrderStateDecoder decoder, final int order, final OrderPlace place) {
        final Instrument instrument = state.orders.instrument(order);
        final boolean trails = state.orders.type(order) == OrderType.TRAILING_STOP;
        switch (place) {
            case BOOK -> {
                instrument.restore(order, publicId(decoder));
                check(
                        !OrderRules.acceptsTriggeredOrders(instrument) || !instrument.book.isCrossed(),
                        "a book is crossed");
            }
            case WAITING -> {
                check(
                        state.terms.stopTicks(order) > 0 && trails == (state.terms.trailingPeak(order) > 0),
                        "an order has no trigger");
                instrument.triggers.add(order);
            }
            case TRIGGERED -> instrument.triggers.addElected(order);
            case STANDBY -> instrument.triggers.addStandby(order);
            case PENDING -> instrument.triggers.addPending(order);
            default -> check(false, "an order is neither in a book nor waiting");
        }
    }
}
