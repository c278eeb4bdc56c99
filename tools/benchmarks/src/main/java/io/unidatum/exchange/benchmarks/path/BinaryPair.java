package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.sbe.common.Side;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** The binary sessions of a seller and a buyer, with up to 12 batches in flight between them. */
final class BinaryPair implements BinaryConnection.Listener {
    /** As many as fit the default window of one session. */
    private static final int BATCHES_IN_FLIGHT = 12;

    private final OrderBatch sells = new OrderBatch(Side.SELL);
    private final OrderBatch buys = new OrderBatch(Side.BUY);
    private final List<Slot> slots =
            IntStream.range(0, BATCHES_IN_FLIGHT).mapToObj(Slot::new).toList();
    private final BinaryConnection seller;
    private final BinaryConnection buyer;
    private final Sides sides;

    BinaryPair(final Poller poller, final int port, final int sellerAccount, final Sides sides) throws IOException {
        this.sides = sides;
        seller = new BinaryConnection(poller, port, sellerAccount, this);
        buyer = new BinaryConnection(poller, port, sellerAccount + 1, this);
    }

    List<? extends Load.Line> lines() {
        return slots;
    }

    boolean isLoggedOn() {
        return seller.isLoggedOn() && buyer.isLoggedOn();
    }

    @Override
    public void onResponse(final long requestIdHigh, final boolean isAccepted, final boolean isOverloaded) {
        slots.get(OrderBatch.tag(requestIdHigh)).onResponse(isAccepted, isOverloaded);
    }

    /** Synchronized because both the main thread and the poller send at the start of a closed loop. */
    private synchronized void sendBatch(final Side side, final int tag) {
        if (side == Side.BUY) {
            buyer.write(buys.next(tag));
        } else {
            seller.write(sells.next(tag));
        }
    }

    private final class Slot extends Load.Line {
        private final int tag;
        private volatile Side side;

        private Slot(final int tag) {
            super(OrderBatch.ORDERS);
            this.tag = tag;
        }

        @Override
        protected boolean send() {
            side = sides.next(OrderBatch.ORDERS);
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
