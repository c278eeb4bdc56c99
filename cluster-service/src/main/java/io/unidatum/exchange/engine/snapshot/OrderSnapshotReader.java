package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.rules.OrderRules;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import org.agrona.DirectBuffer;

/** Restores open orders to their places in the order book or the trigger book. */
final class OrderSnapshotReader {
    private final OrderStateDecoder decoder = new OrderStateDecoder();
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final long[] held = new long[EngineLimits.MAX_ASSETS];
    private final ExchangeState state;
    private long openLegs;

    OrderSnapshotReader(final ExchangeState state) {
        this.state = state;
    }

    /** The total hold in an asset of the orders read so far. */
    long held(final Asset asset) {
        return held[asset.slot];
    }

    /** Whether every OCO leg has been linked to its partner. */
    boolean areLegsLinked() {
        return openLegs == 0;
    }

    void read(final DirectBuffer buffer, final int block, final int blockLength, final int version) {
        decoder.wrap(buffer, block, blockLength, version);
        final Account owner = state.accounts.get(decoder.account());
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        check(owner != null && instrument != null, "an order refers to an unknown account or instrument");
        final EngineOrder order = state.orderPool.acquire();
        order.open(
                decoder.side() == Side.BUY ? BookSide.BUY : BookSide.SELL,
                instrument.ticks(decoder.price()),
                instrument.lots(decoder.leaves()),
                owner.master.id);
        check(order.price() > 0 && order.leaves() > 0, "an order has no price or quantity");
        order.id = decoder.orderId();
        order.account = owner;
        order.instrument = instrument;
        order.kind(decoder.orderType(), decoder.timeInForce());
        order.quantityLots = instrument.lots(decoder.quantity());
        order.makerRate = decoder.makerRate();
        order.takerRate = decoder.takerRate();
        order.fills(decoder.makerNotional(), decoder.takerNotional(), decoder.fee());
        order.hold = decoder.hold();
        order.acceptedTime = decoder.acceptedTime();
        clientOrderId
                .read(buffer, block + OrderStateDecoder.clientOrderIdEncodingOffset())
                .copyTo(order, state.hashing);
        OrderPlace place = OrderPlace.BOOK;
        if (version > 0) {
            readTerms(order);
            place = decoder.place();
        }
        put(order, place);
        state.openOrders.restore(order);
        if (order.expireTime != 0) {
            state.deadlines.addExpiry(order);
        }
        held[order.heldAsset().slot] += order.hold;
    }

    private void readTerms(final EngineOrder order) {
        final Instrument instrument = order.instrument;
        final long display = instrument.lots(decoder.displayQuantity());
        order.flags = decoder.flags().getRaw();
        final Prevention prevention = SelfTrades.prevention(decoder.selfTradePrevention());
        check(prevention != null, "an order has an unknown self-trade prevention mode");
        order.prevention(prevention);
        order.guarded(order.has(OrderFlag.REDUCE_ONLY));
        if (display != 0) {
            order.iceberg(display, instrument.lots(decoder.visible()));
        }
        order.stopTicks = instrument.ticks(decoder.stopPrice());
        order.trailingOffset = decoder.trailingOffset();
        order.trailingRate = decoder.trailingRate();
        order.trailingPeak = instrument.ticks(decoder.trailingPeak());
        order.expireTime = decoder.expireTime();
        order.connectionId = decoder.connectionId();
        order.special = order.isConditional()
                || order.flags != 0
                || display != 0
                || order.expireTime != 0
                || decoder.linkedOrderId() != 0;
        if (decoder.linkedOrderId() != 0) {
            link(order);
        }
    }

    private long publicId() {
        return decoder.publicId() == OrderStateDecoder.publicIdNullValue() ? 0 : decoder.publicId();
    }

    /** Links an OCO pair when the second of its legs is read. */
    private void link(final EngineOrder order) {
        final EngineOrder other = state.openOrders.get(decoder.linkedOrderId());
        if (other == null) {
            openLegs++;
            return;
        }
        check(other.linked == null, "an order is linked to one of another pair");
        openLegs--;
        order.linked = other;
        other.linked = order;
    }

    private void put(final EngineOrder order, final OrderPlace place) {
        final Instrument instrument = order.instrument;
        final boolean trails = order.type() == OrderType.TRAILING_STOP;
        switch (place) {
            case BOOK -> {
                instrument.restore(order, publicId());
                check(
                        !OrderRules.acceptsTriggeredOrders(instrument) || !instrument.book.isCrossed(),
                        "a book is crossed");
            }
            case WAITING -> {
                check(order.stopTicks > 0 && trails == (order.trailingPeak > 0), "an order has no trigger");
                instrument.triggers.add(order);
            }
            case TRIGGERED -> instrument.triggers.addElected(order);
            case STANDBY -> instrument.triggers.addStandby(order);
            case PENDING -> instrument.triggers.addPending(order);
            default -> check(false, "an order is neither in a book nor waiting");
        }
    }
}
