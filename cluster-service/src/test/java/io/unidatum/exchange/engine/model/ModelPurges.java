package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.snapshot.PurgeStateEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Models the mass expiries and operators' mass cancels that are carried out in slices. */
final class ModelPurges {
    int threshold = 20_000;
    int sliceSize = 2_000;

    private final List<ModelInstrument> turns = new ArrayList<>();

    /** The orders themselves, not their sides, so that a later order that the engine cancels is a difference. */
    private final Set<Long> coveredIds = new HashSet<>();

    private final ModelExchange exchange;
    private final ModelState state;

    ModelPurges(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    static void checkNotPurging(final ModelInstrument instrument) {
        Rejected.when(instrument.isClosedByPurge, RejectReason.OVERLOADED);
    }

    boolean isEmpty() {
        return turns.isEmpty();
    }

    boolean needsPurge(final int orders) {
        return orders > threshold;
    }

    void begin(final ModelInstrument instrument, final boolean closes) {
        instrument.isClosedByPurge = closes;
        if (!instrument.isPurging) {
            instrument.isPurging = true;
            turns.add(instrument);
        }
    }

    /** Leaves the orders of a mass cancel to the slices. NULL_VAL stands for both sides. */
    void cover(final List<ModelOrder> orders, final Side side) {
        orders.forEach(order -> coveredIds.add(order.id));
        for (final ModelInstrument instrument : state.instruments.values()) {
            if (orders.stream().anyMatch(order -> order.instrument == instrument)) {
                begin(instrument, true);
                instrument.purgedSides.addAll(side == Side.NULL_VAL ? List.of(Side.BUY, Side.SELL) : List.of(side));
            }
        }
    }

    /** Cancels one slice if a purge is in progress, writing its events in separate frames. */
    void runSlice() {
        if (turns.isEmpty()) {
            return;
        }
        exchange.beginByItself();
        int room = sliceSize;
        while (room > 0 && !turns.isEmpty()) {
            final ModelInstrument instrument = turns.remove(0);
            while (room > 0 && cancelNext(instrument)) {
                room--;
            }
            if (room == 0) {
                turns.add(instrument);
            } else {
                instrument.isPurging = false;
                instrument.isClosedByPurge = false;
                instrument.purgedSides.clear();
                exchange.markets.publish(instrument);
                exchange.triggers.resume(instrument);
            }
        }
        exchange.triggers.drain();
        exchange.spending.announce();
    }

    Stream<MessageEncoderFlyweight> snapshot() {
        return turns.stream().map(this::snapshot);
    }

    private MessageEncoderFlyweight snapshot(final ModelInstrument instrument) {
        final PurgeStateEncoder encoder = exchange.writer.next(new PurgeStateEncoder());
        return encoder.instrumentId(instrument.id)
                .coversBuys(instrument.purgedSides.contains(Side.BUY) ? BooleanType.TRUE : BooleanType.FALSE)
                .coversSells(instrument.purgedSides.contains(Side.SELL) ? BooleanType.TRUE : BooleanType.FALSE);
    }

    private boolean cancelNext(final ModelInstrument instrument) {
        final List<ModelOrder> orders =
                state.orders(o -> o.instrument == instrument).toList();
        final Optional<ModelOrder> expired = orders.stream()
                .filter(o -> o.expireTime != 0 && o.expireTime <= state.time)
                .min(Comparator.comparingLong(o -> o.expireTime));
        final Optional<ModelOrder> next = expired.or(
                () -> orders.stream().filter(o -> coveredIds.contains(o.id)).findFirst());
        final CancelReason cover =
                instrument.listing == ListingState.DELISTED ? CancelReason.DELISTED : CancelReason.OPERATOR;
        final CancelReason reason = expired.isPresent() ? CancelReason.EXPIRED : cover;
        next.ifPresent(order -> exchange.matching.cancel(order, reason));
        return next.isPresent();
    }
}
