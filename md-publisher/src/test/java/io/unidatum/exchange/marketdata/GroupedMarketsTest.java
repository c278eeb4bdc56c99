package io.unidatum.exchange.marketdata;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.history.GroupedHistory;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.property.Property;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class GroupedMarketsTest {
    @Test
    void shouldPublishTheSameUpdatesForGroupsAsForSingleCommands() {
        Property.tries(3).check(seeds(), seed -> {
            final Publisher single = new Publisher();
            final Publisher grouped = new Publisher();

            new GroupedHistory(seed, single, grouped).withLargeCommand().run(30);

            assertThat(grouped.messages).hasSizeGreaterThan(1_000).isEqualTo(single.messages);
        });
    }

    /** Encodes the trades and the updates of levels 2 and 3 that a feed without back pressure would send. */
    private static final class Publisher implements JournalSink, JournalHandler, PublishedMarketListener {
        private final List<ByteBuffer> messages = new ArrayList<>();
        private final FrameReader frame = new FrameReader();
        private final FeedEncoder encoder = new FeedEncoder();
        private final PublishedMarkets markets = new PublishedMarkets(this);

        @Override
        public void onFrame(
                final DirectBuffer buffer,
                final int offset,
                final int length,
                final long firstSequence,
                final int count,
                final long chainHashAfter,
                final long positionAfter) {
            frame.wrap(buffer, offset, length).deliver(0, this);
            onFrameEnd(frame.lastSequence(), positionAfter, chainHashAfter);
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
            markets.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        }

        @Override
        public void onCommandEnd(final long lastSequence) {
            markets.onCommandEnd();
        }

        @Override
        public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
            markets.onFrameEnd();
        }

        @Override
        public void onTrade(final PublishedMarket market, final LastTrade trade) {
            keep(encoder.trade(market, trade));
        }

        @Override
        public boolean onBookChange(final PublishedMarket market) {
            keep(encoder.update(market));
            keep(encoder.orderUpdate(market, market.flushedSequence()));
            market.orders(Side.BUY).changes().clear();
            market.orders(Side.SELL).changes().clear();
            return true;
        }

        private void keep(final int length) {
            final byte[] bytes = new byte[length];
            encoder.buffer().getBytes(0, bytes);
            messages.add(ByteBuffer.wrap(bytes));
        }
    }
}
