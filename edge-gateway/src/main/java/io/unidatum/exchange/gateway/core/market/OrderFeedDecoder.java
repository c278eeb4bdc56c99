package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatDecoder;
import io.unidatum.exchange.sbe.marketdata.OrderBookDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Decodes the level 3 feed into a snapshot followed by gapless updates. Public order ids can differ between publishers,
 * so each market follows one publisher, and switches at a snapshot if that one goes silent or lags. Not thread safe.
 */
final class OrderFeedDecoder {
    private static final long MAX_LAG_NS = FeedLayout.HEARTBEAT_INTERVAL_NS;
    private static final long MAX_SILENCE_NS = 2 * FeedLayout.SNAPSHOT_INTERVAL_NS;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderBookDecoder book = new OrderBookDecoder();
    private final Int2ObjectHashMap<Followed> markets = new Int2ObjectHashMap<>();

    private static final class Followed {
        private int image;
        private long sequence;
        private long lastMessageNs;

        /**
         * The sequence that another publisher had reached at {@link #aheadSinceNs}. It is used to detect that the
         * followed publisher is lagging.
         */
        private long ahead;

        private long aheadSinceNs;
    }

    /** Discards all state, so that each book restarts with a snapshot. */
    void reset() {
        markets.clear();
    }

    /** Decodes one message. {@code image} is the Aeron session id. */
    void decode(
            final int image,
            final long nowNs,
            final DirectBuffer buffer,
            final int offset,
            final List<FeedMessage> out) {
        header.wrap(buffer, offset);
        if (header.schemaId() != OrderBookDecoder.SCHEMA_ID) {
            return;
        }
        if (header.templateId() == FeedHeartbeatDecoder.TEMPLATE_ID) {
            onHeartbeat(image, nowNs);
        }
        if (header.templateId() != OrderBookDecoder.TEMPLATE_ID) {
            return;
        }
        book.wrapAndApplyHeader(buffer, offset, header);
        final int instrumentId = (int) book.instrumentId();
        final boolean isSnapshot = book.snapshot() == BooleanType.TRUE;
        Followed followed = markets.get(instrumentId);
        if (followed == null ? !isSnapshot : !isNext(followed, image, isSnapshot, nowNs)) {
            return;
        }
        if (followed == null) {
            followed = new Followed();
            markets.put(instrumentId, followed);
        }
        followed.image = image;
        followed.sequence = book.sequence();
        followed.lastMessageNs = nowNs;

        final List<BookEntry> orders = new ArrayList<>();
        for (final OrderBookDecoder.OrdersDecoder order : book.orders()) {
            orders.add(new BookEntry(order.side(), order.price(), order.publicId(), order.quantity()));
        }
        out.add(new FeedMessage.Orders(instrumentId, isSnapshot, book.sequence(), book.time(), book.status(), orders));
    }

    /**
     * Records that a publisher is alive. Snapshots alone cannot show this for a quiet market, because they are
     * infrequent when there are many deep books.
     */
    private void onHeartbeat(final int image, final long nowNs) {
        for (final Followed followed : markets.values()) {
            if (followed.image == image) {
                followed.lastMessageNs = nowNs;
            }
        }
    }

    private boolean isNext(final Followed followed, final int image, final boolean isSnapshot, final long nowNs) {
        if (image == followed.image) {
            followed.lastMessageNs = nowNs;
            return isSnapshot ? book.sequence() > followed.sequence : book.previousSequence() == followed.sequence;
        }
        if (followed.ahead <= followed.sequence) {
            followed.ahead = book.sequence();
            followed.aheadSinceNs = nowNs;
        }
        final boolean lags = followed.ahead > followed.sequence && nowNs - followed.aheadSinceNs > MAX_LAG_NS;
        return isSnapshot
                && book.sequence() >= followed.sequence
                && (lags || nowNs - followed.lastMessageNs > MAX_SILENCE_NS);
    }
}
