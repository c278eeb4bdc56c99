package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.view.FillView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.agrona.collections.Long2LongHashMap;

/**
 * Passes trades from the gateway's own journal reader to the hub, so that subscribers see a trade when its participants
 * do, one hop ahead of the publisher. This is only an optimisation: while the hub is busy, trades arrive through the
 * feed alone. Confined to the read model's thread.
 */
public final class TradeShortcut {
    private static final long UNKNOWN = -1;

    private final Long2LongHashMap lastByInstrument = new Long2LongHashMap(UNKNOWN);
    private final List<Early> frame = new ArrayList<>();
    private final MarketHub hub;
    private final Executor hubLoop;
    private volatile boolean isHubBusy;

    /** A trade, and the sequence of the one before it in its market. */
    record Early(FeedMessage.Trade trade, long previous) {}

    public TradeShortcut(final MarketHub hub, final Executor hubLoop) {
        this.hub = hub;
        this.hubLoop = hubLoop;
    }

    /** Resets the state after a reload of the read model, which may have skipped trades. */
    public void restart() {
        lastByInstrument.clear();
        frame.clear();
    }

    /** Records a trade from the taker's fill. */
    public void onTrade(final FillView taker, final long instrumentSequence) {
        final long previous = lastByInstrument.put(Integer.toUnsignedLong(taker.instrumentId()), instrumentSequence);
        if (!isHubBusy && hub.wantsTrades()) {
            frame.add(new Early(
                    new FeedMessage.Trade(
                            taker.instrumentId(),
                            instrumentSequence,
                            taker.tradeId(),
                            taker.price(),
                            taker.quantity(),
                            taker.side(),
                            taker.time()),
                    previous));
        }
    }

    public void onFrameEnd() {
        if (frame.isEmpty()) {
            return;
        }
        final List<Early> trades = List.copyOf(frame);
        frame.clear();
        isHubBusy = true;
        hubLoop.execute(() -> {
            isHubBusy = false;
            hub.onEarlyTrades(trades);
        });
    }
}
