package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.protocol.Int128;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatDecoder;
import io.unidatum.exchange.sbe.marketdata.TickerDecoder;
import java.math.BigInteger;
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
                volume(ticker.volume(), ticker.volumeHigh(), ticker.volumeLow()),
                volume(ticker.quoteVolume(), ticker.quoteVolumeHigh(), ticker.quoteVolumeLow()),
                ticker.tradeCount(),
                ticker.status());
        if (!now.equals(before)) {
            latest.put(now.instrumentId(), now);
            out.add(now);
        }
    }

    /** Older publishers send 0 after a day without trades. */
    private long orLastPrice(final long price) {
        return price == 0 ? ticker.lastPrice() : price;
    }

    /** Older publishers send only the capped field. */
    private static BigInteger volume(final long capped, final long high, final long low) {
        return high == TickerDecoder.volumeHighNullValue() ? BigInteger.valueOf(capped) : Int128.of(high, low);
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
