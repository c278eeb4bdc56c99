package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A subscription to one channel of one market. */
class ChannelSubscription extends Subscription {
    private final Channel channel;
    private final LiveMarket market;
    private final int depth;
    private final JsonNode id;
    private boolean isBuilding;
    private volatile boolean isEnded;

    ChannelSubscription(
            final MarketListener listener,
            final Channel channel,
            final LiveMarket market,
            final int depth,
            final JsonNode id) {
        super(listener);
        this.channel = channel;
        this.market = market;
        this.depth = depth;
        this.id = id;
    }

    Channel channel() {
        return channel;
    }

    /** The number of levels on each side, for a book. */
    int depth() {
        return depth;
    }

    /** Returns the client's request id, or null. */
    JsonNode id() {
        return id;
    }

    LiveMarket market() {
        return market;
    }

    @Override
    protected MarketMessage snapshot() {
        return market.snapshot(this);
    }

    @Override
    protected MarketMessage confirmation() {
        return new MarketMessage(() -> MarketJson.subscribed(this), () -> MarketSbe.subscribed(this));
    }

    @Override
    public void end() {
        isEnded = true;
        market.remove(this);
    }

    @Override
    void sendMissed() {
        if (market.snapshotSize(this) > SnapshotBuilder.MAX_SMALL) {
            build(this::snapshotAndHold, this::beginWithHeld);
        } else {
            super.sendMissed();
        }
    }

    /**
     * Has a message encoded off the event loop, and then catches up again. Does nothing while another one is.
     *
     * @param copy returns the message when its turn has come, or null if it is not needed then.
     */
    final void build(final Supplier<MarketMessage> copy, final Consumer<MarketMessage> send) {
        if (!isBuilding) {
            isBuilding = true;
            market.snapshots().build(new Job(copy, send));
        }
    }

    private final class Job implements SnapshotBuilder.Job {
        private final Supplier<MarketMessage> copy;
        private final Consumer<MarketMessage> send;

        private Job(final Supplier<MarketMessage> copy, final Consumer<MarketMessage> send) {
            this.copy = copy;
            this.send = send;
        }

        @Override
        public boolean isCancelled() {
            return isEnded;
        }

        @Override
        public MarketMessage copy() {
            return isEnded ? null : copy.get();
        }

        @Override
        public void encode(final MarketMessage message) {
            listener().encode(message);
        }

        @Override
        public void send(final MarketMessage message) {
            isBuilding = false;
            if (isEnded) {
                return;
            }
            if (message != null) {
                send.accept(message);
            }
            catchUp();
        }
    }
}
