package io.unidatum.exchange.apitests.history;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderContext;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Reads all trades from the start of the journal. Not thread safe. */
final class JournalTrades implements JournalHandler {
    private final TradeDecoder decoder = new TradeDecoder();
    private final List<Trade> trades = new ArrayList<>();
    private long reached;

    /** A trade with its price and quantity as decimals. */
    record Trade(
            long id,
            long instrumentId,
            long timeNs,
            BigDecimal price,
            BigDecimal quantity,
            boolean takerBuys,
            long maker,
            long taker) {
        boolean isOf(final long account) {
            return maker == account || taker == account;
        }
    }

    /** Reads the trades up to the given sequence. */
    static List<Trade> read(final ExchangeTestCluster cluster, final long sequence) {
        final JournalTrades found = new JournalTrades();
        final JournalReaderContext ctx = new JournalReaderContext();
        ctx.members = cluster.members();
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        ctx.startAfter = JournalPoint.START;
        ctx.handler = found;
        try (JournalReader reader = new JournalReader(ctx)) {
            ExchangeTestCluster.await("the journal's end", () -> {
                reader.doWork();
                return found.reached >= sequence;
            });
        }
        return found.trades;
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            decoder.wrap(buffer, offset, blockLength, version);
            trades.add(new Trade(
                    decoder.tradeId(),
                    decoder.instrumentId(),
                    time,
                    BigDecimal.valueOf(decoder.price(), 8),
                    BigDecimal.valueOf(decoder.quantity(), 8),
                    decoder.takerSide() == Side.BUY,
                    decoder.makerAccount(),
                    decoder.takerAccount()));
        }
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        reached = lastSequence;
    }
}
