package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.market.OrderAction;
import io.unidatum.exchange.protocol.EntryChecksum;
import io.unidatum.exchange.protocol.Int128;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.publicdata.BookEncoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.DataHeartbeatEncoder;
import io.unidatum.exchange.sbe.publicdata.OrderEventKind;
import io.unidatum.exchange.sbe.publicdata.OrderEventsEncoder;
import io.unidatum.exchange.sbe.publicdata.SubscriptionResult;
import io.unidatum.exchange.sbe.publicdata.SubscriptionStatusEncoder;
import io.unidatum.exchange.sbe.publicdata.TickerEncoder;
import io.unidatum.exchange.sbe.publicdata.TradesEncoder;
import java.util.Arrays;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Encodes market data as SBE frames of the schema public-data.xml. Stateless. */
public final class MarketSbe {
    private static final int START = SimpleOpenFraming.HEADER_LENGTH;

    private MarketSbe() {}

    /** Encodes the response to a subscription request. {@code symbol} must fit the fixed-length SBE field. */
    public static byte[] status(
            final String symbol, final DataChannel channel, final SubscriptionResult result, final int depth) {
        return frame(new SubscriptionStatusEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), START, new MessageHeaderEncoder())
                .symbol(symbol)
                .channel(channel)
                .result(result)
                .depth(depth));
    }

    public static byte[] heartbeat(final boolean isStale) {
        return frame(new DataHeartbeatEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), START, new MessageHeaderEncoder())
                .stale(flag(isStale)));
    }

    static byte[] subscribed(final ChannelSubscription subscription) {
        return status(
                subscription.market().symbol(),
                subscription.channel().sbe(),
                SubscriptionResult.SUBSCRIBED,
                subscription.channel() == Channel.ORDERBOOK ? subscription.depth() : 0);
    }

    /** Encodes a snapshot or update of levels. The checksum is computed over {@code book}. */
    static byte[] levels(
            final LiveMarket market,
            final BookLevels book,
            final long previousSequence,
            final List<BookEntry> changed) {
        final List<BookEntry> all = BookEntry.of(book.bids(), book.asks());
        final EntryChecksum checksum = new EntryChecksum();
        all.forEach(level -> checksum.change(level.side(), level.price(), 0, 0, level.quantity()));
        return book(
                market,
                Channel.ORDERBOOK,
                new BookChange(
                        previousSequence, book.sequence(), book.timeNs(), book.status(), checksum.value(), changed));
    }

    static byte[] book(final LiveMarket market, final Channel channel, final BookChange change) {
        final BookEncoder book = new BookEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), START, new MessageHeaderEncoder())
                .symbol(market.symbol())
                .instrumentId(market.instrumentId())
                .previousSequence(change.isSnapshot() ? 0 : change.previousSequence())
                .sequence(change.sequence())
                .time(change.timeNs())
                .checksum(change.checksum())
                .channel(channel.sbe())
                .snapshot(flag(change.isSnapshot()))
                .status(change.status());
        final BookEncoder.EntriesEncoder entries =
                book.entriesCount(change.entries().size());
        for (final BookEntry entry : change.entries()) {
            entries.next()
                    .price(entry.price())
                    .quantity(entry.quantity())
                    .id(entry.id())
                    .side(entry.side());
        }
        return frame(book);
    }

    static byte[] orderEvents(final LiveMarket market, final OrderUpdate update) {
        final OrderEventsEncoder message = new OrderEventsEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), START, new MessageHeaderEncoder())
                .symbol(market.symbol())
                .instrumentId(market.instrumentId())
                .previousSequence(update.isSnapshot() ? 0 : update.previousSequence())
                .sequence(update.sequence())
                .time(update.timeNs())
                .checksum(update.checksum())
                .snapshot(flag(update.isSnapshot()))
                .partial(flag(update.isPartial()))
                .status(update.status());
        final OrderEventsEncoder.EventsEncoder events =
                message.eventsCount(update.events().size());
        for (final OrderEvent event : update.events()) {
            final FeedMessage.Trade trade = event.trade();
            events.next()
                    .sequence(event.sequence())
                    .time(event.timeNs())
                    .id(event.id())
                    .price(event.price())
                    .quantity(event.quantity())
                    .tradeId(trade == null ? 0 : trade.tradeId())
                    .tradePrice(trade == null ? 0 : trade.price())
                    .tradeQuantity(trade == null ? 0 : trade.quantity())
                    .side(event.side())
                    .kind(kind(event.action()));
        }
        return frame(message);
    }

    private static OrderEventKind kind(final OrderAction action) {
        return switch (action) {
            case ADD -> OrderEventKind.ADD;
            case CHANGE -> OrderEventKind.CHANGE;
            case TRADE -> OrderEventKind.TRADE;
            case REMOVE -> OrderEventKind.REMOVE;
        };
    }

    static byte[] trades(
            final LiveMarket market,
            final List<FeedMessage.Trade> trades,
            final boolean isSnapshot,
            final long missingAfter) {
        final TradesEncoder message = new TradesEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), START, new MessageHeaderEncoder())
                .symbol(market.symbol())
                .instrumentId(market.instrumentId())
                .missingAfter(missingAfter)
                .snapshot(flag(isSnapshot));
        final TradesEncoder.TradeListEncoder list = message.tradeListCount(trades.size());
        for (final FeedMessage.Trade trade : trades) {
            list.next()
                    .tradeId(trade.tradeId())
                    .sequence(trade.sequence())
                    .time(trade.timeNs())
                    .price(trade.price())
                    .quantity(trade.quantity())
                    .takerSide(trade.takerSide());
        }
        return frame(message);
    }

    static byte[] ticker(final LiveMarket market) {
        final FeedMessage.Ticker ticker = market.ticker();
        return frame(new TickerEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), START, new MessageHeaderEncoder())
                .symbol(market.symbol())
                .instrumentId(market.instrumentId())
                .sequence(ticker.sequence())
                .time(ticker.timeNs())
                .bestBid(ticker.bestBid())
                .bestBidQuantity(ticker.bestBidQuantity())
                .bestAsk(ticker.bestAsk())
                .bestAskQuantity(ticker.bestAskQuantity())
                .lastPrice(ticker.lastPrice())
                .lastQuantity(ticker.lastQuantity())
                .openPrice(ticker.openPrice())
                .highPrice(ticker.highPrice())
                .lowPrice(ticker.lowPrice())
                .volume(Int128.capped(ticker.volume()))
                .quoteVolume(Int128.capped(ticker.quoteVolume()))
                .tradeCount(ticker.tradeCount())
                .status(ticker.status())
                .volumeHigh(Int128.high(ticker.volume()))
                .volumeLow(Int128.low(ticker.volume()))
                .quoteVolumeHigh(Int128.high(ticker.quoteVolume()))
                .quoteVolumeLow(Int128.low(ticker.quoteVolume())));
    }

    private static byte[] frame(final MessageEncoderFlyweight message) {
        SimpleOpenFraming.put(message.buffer(), 0, message.limit());
        return Arrays.copyOf(message.buffer().byteArray(), message.limit());
    }

    private static BooleanType flag(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
