package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.sbe.common.Side;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** The binary sessions of a seller and a buyer, with a number of batches in flight between them. */
final class BinaryPair implements BinaryConnection.Listener {
    /** As many as fit the default window of one session. */
    static final int BATCHES_IN_FLIGHT = 12;

    private final OrderBatch sells;
    private final OrderBatch buys;
    private final int orders;
    private final List<Slot> slots;
    private final BinaryConnection seller;
    private final BinaryConnection buyer;
    private final Sides sides;

    BinaryPair(
            final Poller poller,
            final int port,
            final AccountKeys keys,
            final int sellerAccount,
            final Sides sides,
            final OrderKind kind,
            final int batches,
            final int orders)
            throws IOException {
        this.orders = orders;
        sells = new OrderBatch(kind, Side.SELL, orders);
        buys = new OrderBatch(kind, Side.BUY, orders);
        slots = IntStream.range(0, batches).mapToObj(Slot::new).toList();
        this.sides = sides;
        seller = new BinaryConnection(poller, port, keys.of(sellerAccount), this);
        buyer = new BinaryConnection(poller, port, keys.of(sellerAccount + 1), this);
    }

    List<? extends Load.Line> lines() {
        return slots;
    }

    boolean isLoggedOn() {
        return seller.isLoggedOn() && buyer.isLoggedOn();
    }

    boolean isNumbered() {
        return seller.isNumbered() && buyer.isNumbered();
    }

    @Override
    public void onResponse(final long requestIdHigh, final boolean isAccepted, final boolean isOverloaded) {
        slots.get(OrderBatch.tag(requestIdHigh)).onResponse(isAccepted, isOverloaded);
    }

    /** Synchronized because both the main thread and the poller send at the start of a closed loop. */
    private synchronized void sendBatch(final Side side, final int tag) {
        if (side == Side.BUY) {
            buyer.send(buys.next(tag), orders);
        } else {
            seller.send(sells.next(tag), orders);
        }
    }

    private final class Slot extends Load.Line {
        private final int tag;
        private volatile Side side;

        private Slot(final int tag) {
            super(orders);
            this.tag = tag;
        }

        @Override
        protected boolean send() {
            side = sides.next(orders);
            sendBatch(side, tag);
            return true;
        }

        private void onResponse(final boolean isAccepted, final boolean isOverloaded) {
            if (!isAccepted) {
                sides.undo(side);
            }
            if (isOverloaded) {
                refused();
            } else {
                answered(isAccepted);
            }
        }
    }
}
