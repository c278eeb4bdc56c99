package io.unidatum.exchange.gateway.core.market;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.marketdata.BookSnapshotEncoder;
import io.unidatum.exchange.sbe.marketdata.BookUpdateEncoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatEncoder;
import io.unidatum.exchange.sbe.marketdata.TradeReportEncoder;
import java.util.concurrent.TimeUnit;
import org.agrona.ExpandableArrayBuffer;

/**
 * A fake market data publisher for one market in which every book event is a trade. Like the real one, it resends the
 * book and the latest trades when a receiver joins.
 */
final class OneTradeFeed implements AutoCloseable {
    private static final int RESENT_TRADES = 200;
    private static final long RESYNC_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Aeron aeron;
    private final Publication publication;
    private long sequence;
    private long receivers;
    private long heartbeatDueNs = System.nanoTime();
    private long resyncDueNs = Long.MAX_VALUE;

    OneTradeFeed(final Aeron aeron, final int port) {
        this.aeron = aeron;
        publication = aeron.addPublication(FeedLayout.publicationChannel("127.0.0.1", port), FeedLayout.STREAM_ID);
    }

    /** Sends the next trade, and a resync if one is due. */
    void doWork() {
        final long nowNs = System.nanoTime();
        final long count = countReceivers();
        if (count > receivers) {
            resyncDueNs = nowNs + RESYNC_DELAY_NS;
        }
        receivers = count;
        if (nowNs >= resyncDueNs) {
            resyncDueNs = Long.MAX_VALUE;
            offer(snapshot());
            for (long past = Math.max(1, sequence - RESENT_TRADES + 1); past <= sequence; past++) {
                offer(trade(past));
            }
        }
        if (nowNs - heartbeatDueNs >= 0) {
            heartbeatDueNs = nowNs + FeedLayout.HEARTBEAT_INTERVAL_NS;
            offer(MessageHeaderEncoder.ENCODED_LENGTH
                    + new FeedHeartbeatEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .encodedLength());
        }
        sequence++;
        offer(trade(sequence));
        offer(update());
    }

    long sequence() {
        return sequence;
    }

    long position() {
        return publication.position();
    }

    @Override
    public void close() {
        publication.close();
    }

    private long countReceivers() {
        final long[] count = new long[1];
        aeron.countersReader().forEach((id, typeId, key, label) -> {
            if (typeId == AeronCounters.MDC_DESTINATIONS_COUNTER_TYPE_ID) {
                count[0] = aeron.countersReader().getCounterValue(id);
            }
        });
        return count[0];
    }

    private void offer(final int length) {
        long result = publication.offer(buffer, 0, length);
        while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
            Thread.onSpinWait();
            result = publication.offer(buffer, 0, length);
        }
    }

    private int snapshot() {
        final BookSnapshotEncoder encoder = new BookSnapshotEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1)
                .instrumentSequence(sequence)
                .time(1)
                .status(InstrumentStatus.OPEN)
                .truncated(BooleanType.FALSE)
                .statusUntil(0);
        encoder.bidsCount(0);
        encoder.asksCount(0);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }

    private int update() {
        final BookUpdateEncoder encoder = new BookUpdateEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1)
                .firstSequence(sequence)
                .lastSequence(sequence)
                .time(1)
                .status(InstrumentStatus.OPEN)
                .statusUntil(0);
        encoder.levelsCount(0);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }

    private int trade(final long at) {
        final TradeReportEncoder encoder = new TradeReportEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1).instrumentSequence(at).tradeId(at).price(1).quantity(1);
        encoder.takerSide(Side.BUY).time(1);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }
}
