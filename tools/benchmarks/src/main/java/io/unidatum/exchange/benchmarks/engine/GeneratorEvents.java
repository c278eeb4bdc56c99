package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.runner.JournalFile;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderRestedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/** Applies the generator's journal events to {@link GeneratorBooks}, records them, and counts them. */
final class GeneratorEvents {
    private static final int FRAME_ALIGNMENT = 32;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final JournalFrameDecoder frame = new JournalFrameDecoder();
    private final FrameEvents frameEvents = new FrameEvents();
    private final OrderRestedDecoder rested = new OrderRestedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final GeneratorBooks books;
    private final RecordingRing ring;
    private final JournalFile journal;
    private long position;
    private long trades;
    private long events;

    /** The account of the command whose events are being read. */
    private int account;

    private long clientNumber;
    private int filled;

    GeneratorEvents(final GeneratorBooks books, final RecordingRing ring, final JournalFile journal) {
        this.books = books;
        this.ring = ring;
        this.journal = journal;
        position = ring.position();
    }

    long trades() {
        return trades;
    }

    long events() {
        return events;
    }

    /** Reads the frames written since the previous call. */
    void read(final int commandAccount, final long commandClientNumber) {
        account = commandAccount;
        clientNumber = commandClientNumber;
        filled = 0;
        while (position < ring.position()) {
            final int index = RecordingRing.index(position);
            final int length = ring.terms().getInt(index);
            if (length == 0) {
                position += JournalLayout.TERM_LENGTH - (position & (JournalLayout.TERM_LENGTH - 1));
            } else {
                readFrame(index + JournalLayout.DATA_HEADER_LENGTH, index + length);
                position += BitUtil.align(length, FRAME_ALIGNMENT);
            }
        }
    }

    private void readFrame(final int offset, final int end) {
        journal.append(ring.terms(), offset, end - offset);
        final String fault = frameEvents.wrap(frame.wrapAndApplyHeader(ring.terms(), offset, header), end);
        if (fault != null) {
            throw new IllegalStateException(fault);
        }
        while (frameEvents.next()) {
            header.wrap(frameEvents.buffer(), frameEvents.offset());
            readEvent(frameEvents.buffer(), frameEvents.offset());
            events++;
        }
    }

    private void readEvent(final DirectBuffer buffer, final int at) {
        switch (header.templateId()) {
            case OrderRestedDecoder.TEMPLATE_ID -> {
                rested.wrapAndApplyHeader(buffer, at, header);
                final int book = GeneratorBooks.book((int) rested.instrumentId() - 1, rested.side() == Side.BUY);
                books.add(
                        rested.orderId(),
                        clientNumber,
                        account,
                        book,
                        (int) (rested.price() / Opening.TICK),
                        (int) (rested.quantity() / Opening.LOT),
                        filled);
            }
            case TradeDecoder.TEMPLATE_ID -> {
                trade.wrapAndApplyHeader(buffer, at, header);
                trades++;
                final int maker = books.index(trade.makerOrderId());
                if (trade.makerLeaves() == 0) {
                    books.remove(maker);
                } else {
                    books.fill(maker, (int) (trade.makerLeaves() / Opening.LOT));
                }
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                final int index = books.index(
                        cancelled.wrapAndApplyHeader(buffer, at, header).orderId());
                if (index >= 0) {
                    books.remove(index);
                }
            }
            case OrderAmendedDecoder.TEMPLATE_ID -> {
                amended.wrapAndApplyHeader(buffer, at, header);
                readAmended(books.index(amended.orderId()));
            }
            default -> {
                // Other events do not affect the books.
            }
        }
    }

    private void readAmended(final int index) {
        if (amended.oldPrice() == amended.newPrice() && amended.newLeaves() < amended.oldLeaves()) {
            books.setLots(index, (int) (amended.newLeaves() / Opening.LOT));
        } else {
            // The order leaves the book; an OrderRested event follows.
            clientNumber = books.clientNumber(index);
            account = books.account(index);
            filled = books.filled(index);
            books.remove(index);
        }
    }
}
