package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.marketdata.BookSnapshotDecoder;
import io.unidatum.exchange.sbe.marketdata.BookUpdateDecoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatDecoder;
import io.unidatum.exchange.sbe.marketdata.TickerDecoder;
import io.unidatum.exchange.sbe.marketdata.TradeReportDecoder;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Decodes and merges the feeds of one or more publishers. All publishers use the same sequence numbers, so the first
 * copy of a message wins and duplicates are dropped. Updates after a gap are discarded until another feed or a snapshot
 * closes it. Not thread safe.
 */
final class FeedDecoder {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BookSnapshotDecoder snapshot = new BookSnapshotDecoder();
    private final BookUpdateDecoder update = new BookUpdateDecoder();
    private final TradeReportDecoder trade = new TradeReportDecoder();
    private final TickerDecoder ticker = new TickerDecoder();
    private final FeedHeartbeatDecoder heartbeat = new FeedHeartbeatDecoder();
    private final Int2ObjectHashMap<Progress> progress = new Int2ObjectHashMap<>();
    private long gaps;

    private static final class Progress {
        private long bookSequence = -1;
        private long snapshotSequence;
        private boolean afterGap;
        private boolean truncated;
        private final TradeSequencer trades = new TradeSequencer();
        private FeedMessage.Ticker ticker;
    }

    /** The number of gaps detected so far. */
    long gaps() {
        return gaps;
    }

    /** Resets the state of an Aeron image that has started or restarted. */
    void restart(final int image) {
        progress.values().forEach(state -> state.trades.restart(image));
    }

    /** Decodes one message. {@code image} is the Aeron session id. */
    void decode(
            final int image,
            final long nowNs,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final List<FeedMessage> out) {
        header.wrap(buffer, offset);
        if (length < MessageHeaderDecoder.ENCODED_LENGTH || header.schemaId() != BookSnapshotDecoder.SCHEMA_ID) {
            return;
        }
        switch (header.templateId()) {
            case BookSnapshotDecoder.TEMPLATE_ID -> onSnapshot(image, buffer, offset, out);
            case BookUpdateDecoder.TEMPLATE_ID -> onUpdate(image, buffer, offset, out);
            case TradeReportDecoder.TEMPLATE_ID -> onTrade(image, nowNs, buffer, offset, out);
            case TickerDecoder.TEMPLATE_ID -> onTicker(buffer, offset, out);
            case FeedHeartbeatDecoder.TEMPLATE_ID -> {
                heartbeat.wrapAndApplyHeader(buffer, offset, header);
                out.add(new FeedMessage.Heartbeat(heartbeat.journalSequence(), heartbeat.time()));
                progress.values().forEach(state -> state.trades.doWork(nowNs, out));
            }
            default -> {
                // Ignore message types added by later versions.
            }
        }
    }

    private void onSnapshot(final int image, final DirectBuffer buffer, final int offset, final List<FeedMessage> out) {
        snapshot.wrapAndApplyHeader(buffer, offset, header);
        final Progress state = progress((int) snapshot.instrumentId());
        final long sequence = snapshot.instrumentSequence();
        state.trades.onBook(image, sequence + 1, sequence, out);
        // A snapshot at the current sequence is useful only if the local book may be truncated: either the last
        // snapshot was, or enough events have followed it to exceed the capacity of a BookSide.
        final boolean mayBeCut = state.truncated
                || sequence - state.snapshotSequence > BookSide.CAPACITY - FeedLayout.MAX_SNAPSHOT_LEVELS;
        if (sequence < state.bookSequence || sequence == state.bookSequence && !mayBeCut) {
            return;
        }
        final BookSnapshotDecoder.BidsDecoder bids = snapshot.bids();
        final FeedMessage.Levels bidLevels = levels(bids.count());
        for (int i = 0; bids.hasNext(); i++) {
            bids.next();
            bidLevels.prices()[i] = bids.price();
            bidLevels.quantities()[i] = bids.quantity();
        }
        final BookSnapshotDecoder.AsksDecoder asks = snapshot.asks();
        final FeedMessage.Levels askLevels = levels(asks.count());
        for (int i = 0; asks.hasNext(); i++) {
            asks.next();
            askLevels.prices()[i] = asks.price();
            askLevels.quantities()[i] = asks.quantity();
        }
        state.bookSequence = sequence;
        state.snapshotSequence = sequence;
        state.afterGap = false;
        state.truncated = snapshot.truncated() == BooleanType.TRUE;
        out.add(new FeedMessage.Book(
                (int) snapshot.instrumentId(),
                sequence,
                snapshot.time(),
                snapshot.status(),
                state.truncated,
                bidLevels,
                askLevels));
    }

    private void onUpdate(final int image, final DirectBuffer buffer, final int offset, final List<FeedMessage> out) {
        update.wrapAndApplyHeader(buffer, offset, header);
        final Progress state = progress((int) update.instrumentId());
        state.trades.onBook(image, update.firstSequence(), update.lastSequence(), out);
        if (state.bookSequence < 0 || update.lastSequence() <= state.bookSequence) {
            return;
        }
        if (update.firstSequence() > state.bookSequence + 1) {
            gaps += state.afterGap ? 0 : 1;
            state.afterGap = true;
            return;
        }
        state.afterGap = false;
        final BookUpdateDecoder.LevelsDecoder levels = update.levels();
        final FeedMessage.Levels bids = levels(levels.count());
        final FeedMessage.Levels asks = levels(levels.count());
        int bidCount = 0;
        int askCount = 0;
        while (levels.hasNext()) {
            levels.next();
            if (levels.side() == Side.BUY) {
                bids.prices()[bidCount] = levels.price();
                bids.quantities()[bidCount++] = levels.quantity();
            } else {
                asks.prices()[askCount] = levels.price();
                asks.quantities()[askCount++] = levels.quantity();
            }
        }
        state.bookSequence = update.lastSequence();
        out.add(new FeedMessage.Update(
                (int) update.instrumentId(),
                state.bookSequence,
                update.time(),
                update.status(),
                cut(bids, bidCount),
                cut(asks, askCount)));
    }

    private void onTrade(
            final int image,
            final long nowNs,
            final DirectBuffer buffer,
            final int offset,
            final List<FeedMessage> out) {
        trade.wrapAndApplyHeader(buffer, offset, header);
        final FeedMessage.Trade decoded = new FeedMessage.Trade(
                (int) trade.instrumentId(),
                trade.instrumentSequence(),
                trade.tradeId(),
                trade.price(),
                trade.quantity(),
                trade.takerSide(),
                trade.time());
        progress(decoded.instrumentId()).trades.onTrade(image, decoded, nowNs, out);
    }

    private void onTicker(final DirectBuffer buffer, final int offset, final List<FeedMessage> out) {
        ticker.wrapAndApplyHeader(buffer, offset, header);
        final Progress state = progress((int) ticker.instrumentId());
        final FeedMessage.Ticker before = state.ticker;
        if (before != null && isOlder(before)) {
            return;
        }
        final FeedMessage.Ticker now = new FeedMessage.Ticker(
                (int) ticker.instrumentId(),
                ticker.instrumentSequence(),
                ticker.time(),
                ticker.bestBid(),
                ticker.bestBidQuantity(),
                ticker.bestAsk(),
                ticker.bestAskQuantity(),
                ticker.lastPrice(),
                ticker.lastQuantity(),
                ticker.openPrice(),
                ticker.highPrice(),
                ticker.lowPrice(),
                ticker.volume(),
                ticker.quoteVolume(),
                ticker.tradeCount(),
                ticker.status());
        if (!now.equals(before)) {
            state.ticker = now;
            out.add(now);
        }
    }

    /**
     * Whether the decoded ticker is older than the given one. At the same sequence, the ticker with more trades is the
     * older one, because trades can only have left the 24-hour window.
     */
    private boolean isOlder(final FeedMessage.Ticker before) {
        return ticker.instrumentSequence() < before.sequence()
                || ticker.instrumentSequence() == before.sequence() && ticker.tradeCount() > before.tradeCount();
    }

    private Progress progress(final int instrumentId) {
        Progress state = progress.get(instrumentId);
        if (state == null) {
            state = new Progress();
            progress.put(instrumentId, state);
        }
        return state;
    }

    private static FeedMessage.Levels levels(final int count) {
        return new FeedMessage.Levels(new long[count], new long[count]);
    }

    private static FeedMessage.Levels cut(final FeedMessage.Levels levels, final int count) {
        return new FeedMessage.Levels(Arrays.copyOf(levels.prices(), count), Arrays.copyOf(levels.quantities(), count));
    }
}
