package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.protocol.Int128;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatDecoder;
import io.unidatum.exchange.sbe.marketdata.TickerDecoder;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Decodes the tickers and heartbeats of one or more publishers. All publishers produce the same tickers, so the first
 * copy wins. Not thread safe.
 */
final class FeedDecoder {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TickerDecoder ticker = new TickerDecoder();
    private final FeedHeartbeatDecoder heartbeat = new FeedHeartbeatDecoder();
    private final Int2ObjectHashMap<FeedMessage.Ticker> latest = new Int2ObjectHashMap<>();

    /** Decodes one message. */
    void decode(final DirectBuffer buffer, final int offset, final int length, final List<FeedMessage> out) {
        header.wrap(buffer, offset);
        if (length < MessageHeaderDecoder.ENCODED_LENGTH || header.schemaId() != TickerDecoder.SCHEMA_ID) {
            return;
        }
        switch (header.templateId()) {
            case TickerDecoder.TEMPLATE_ID -> onTicker(buffer, offset, out);
            case FeedHeartbeatDecoder.TEMPLATE_ID -> {
                heartbeat.wrapAndApplyHeader(buffer, offset, header);
                out.add(new FeedMessage.Heartbeat(heartbeat.journalSequence(), heartbeat.time()));
            }
            default -> {
                // The gateway derives books and trades from the journal itself.
            }
        }
    }

    private void onTicker(final DirectBuffer buffer, final int offset, final List<FeedMessage> out) {
        ticker.wrapAndApplyHeader(buffer, offset, header);
        final FeedMessage.Ticker before = latest.get((int) ticker.instrumentId());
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
                orLastPrice(ticker.openPrice()),
                orLastPrice(ticker.highPrice()),
                orLastPrice(ticker.lowPrice()),
                Int128.of(ticker.volumeHigh(), ticker.volumeLow()),
                Int128.of(ticker.quoteVolumeHigh(), ticker.quoteVolumeLow()),
                ticker.tradeCount(),
                ticker.status());
        if (!now.equals(before)) {
            latest.put(now.instrumentId(), now);
            out.add(now);
        }
    }

    /** Publishers of 0.6.0 send 0 after a day without trades. */
    private long orLastPrice(final long price) {
        return price == 0 ? ticker.lastPrice() : price;
    }

    /**
     * Whether the decoded ticker is older than the given one. At the same sequence, the ticker with more trades is the
     * older one, because trades can only have left the 24-hour window.
     */
    private boolean isOlder(final FeedMessage.Ticker before) {
        return ticker.instrumentSequence() < before.sequence()
                || ticker.instrumentSequence() == before.sequence() && ticker.tradeCount() > before.tradeCount();
    }
}
