package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.marketdata.BookSnapshotEncoder;
import io.unidatum.exchange.sbe.marketdata.BookUpdateEncoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatEncoder;
import io.unidatum.exchange.sbe.marketdata.TickerEncoder;
import io.unidatum.exchange.sbe.marketdata.TradeReportEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class FeedDecoderTest {
    private final FeedDecoder decoder = new FeedDecoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private int image = 1;
    private long nowNs;

    @Test
    void shouldLetUpdatesThroughOnlyBehindASnapshotAndWithoutAGap() {
        assertThat(update(1, 1)).isEmpty();
        assertThat(snapshot(5, false)).hasSize(1);
        assertThat(snapshot(5, false)).as("nothing new").isEmpty();
        assertThat(update(4, 5)).as("known already").isEmpty();
        assertThat(update(5, 7)).as("partly known").hasSize(1);
        assertThat(update(8, 8)).hasSize(1);
        assertThat(update(10, 10)).as("9 is missing").isEmpty();
        assertThat(update(11, 11)).isEmpty();
        assertThat(decoder.gaps()).isEqualTo(1);
        assertThat(snapshot(7, false)).as("older than what is known").isEmpty();
        assertThat(snapshot(11, true)).hasSize(1);
        assertThat(update(12, 12)).hasSize(1);
        assertThat(snapshot(12, true)).as("a cut book is made whole again").hasSize(1);
    }

    @Test
    void shouldCloseTheGapOfOneFeedWithTheUpdatesOfAnother() {
        snapshot(5, false);
        assertThat(update(7, 7)).as("6 was lost").isEmpty();
        assertThat(update(6, 6)).as("the other publisher's").hasSize(1);
        assertThat(update(7, 8)).hasSize(1);
        assertThat(update(8, 8)).as("the first one's, later").isEmpty();
        assertThat(decoder.gaps()).isEqualTo(1);
    }

    @Test
    void shouldNotGoBackToTheOlderOfTwoTickers() {
        assertThat(ticker(7, 12)).hasSize(1);
        assertThat(ticker(7, 11)).as("a trade has left the 24 hours").hasSize(1);
        assertThat(ticker(7, 12)).as("the other publisher's clock is behind").isEmpty();
        assertThat(ticker(6, 10)).isEmpty();
        assertThat(ticker(8, 12)).hasSize(1);
    }

    @Test
    void shouldTakeEachTradeOnce() {
        assertThat(trade(3)).hasSize(1);
        assertThat(trade(3)).isEmpty();
        assertThat(trade(2)).isEmpty();
        assertThat(trade(9)).hasSize(1);
    }

    @Test
    void shouldLetTradesWaitBehindAnInterruptionUntilTheyAreSentAgain() {
        snapshot(5, false);
        assertThat(trade(6)).hasSize(1);
        interrupt();
        update(9, 9);
        assertThat(trade(10)).as("7 to 9 may be missing").isEmpty();
        snapshot(10, false);
        assertThat(trade(6)).as("sent again").isEmpty();
        assertThat(trade(8)).extracting(FeedDecoderTest::sequence).containsExactly(8L);
        assertThat(trade(10)).extracting(FeedDecoderTest::sequence).containsExactly(10L);
        assertThat(trade(12)).hasSize(1);
        nowNs += 2 * TradeSequencer.TIMEOUT_NS;
        assertThat(heartbeat()).as("nothing is missing").hasSize(1);
    }

    @Test
    void shouldNameTheTradesThatAreMissing() {
        snapshot(5, false);
        trade(6);
        interrupt();
        snapshot(20, false);
        assertThat(trade(21)).isEmpty();
        assertThat(trade(18)).as("the oldest one that is sent again").isEmpty();
        assertThat(trade(21)).isEmpty();
        assertThat(heartbeat()).hasSize(1);
        nowNs += TradeSequencer.TIMEOUT_NS;
        final List<FeedMessage> messages = heartbeat();
        assertThat(messages).hasSize(4).contains(new FeedMessage.MissingTrades(1, 6, 18));
        assertThat(messages.subList(2, 4)).extracting(FeedDecoderTest::sequence).containsExactly(18L, 21L);
        assertThat(trade(22)).hasSize(1);
    }

    @Test
    void shouldMissNothingWhileAnotherFeedGoesOn() {
        snapshot(5, false);
        image = 2;
        snapshot(5, false);
        trade(6);
        update(6, 6);
        image = 1;
        interrupt();
        snapshot(8, false);
        assertThat(trade(9)).as("the other one tells 7 and 8").isEmpty();
        image = 2;
        assertThat(trade(7)).hasSize(1);
        assertThat(trade(9)).hasSize(1);
        image = 1;
        assertThat(trade(10)).hasSize(1);
    }

    @Test
    void shouldNoticeWhatThePublisherLeftOut() {
        snapshot(5, false);
        trade(6);
        update(6, 6);
        update(9, 9);
        assertThat(trade(10)).as("7 and 8 were left out").isEmpty();
    }

    @Test
    void shouldReadBothSidesOfASnapshotAndAnUpdate() {
        final FeedMessage.Book book = (FeedMessage.Book) snapshot(1, false).get(0);
        assertThat(book.bids().prices()).containsExactly(100, 99);
        assertThat(book.bids().quantities()).containsExactly(1, 2);
        assertThat(book.asks().prices()).containsExactly(101);
        final FeedMessage.Update update = (FeedMessage.Update) update(2, 2).get(0);
        assertThat(update.bids().prices()).containsExactly(100);
        assertThat(update.asks().quantities()).containsExactly(0);
    }

    @Test
    void shouldPassARepeatedSnapshotOnceTheBookMayHaveBeenCutOff() {
        snapshot(5, false);
        update(6, 5_000);

        assertThat(snapshot(5_000, false)).hasSize(1);
        assertThat(snapshot(5_000, false)).isEmpty();
    }

    private void interrupt() {
        decoder.restart(image);
    }

    private static long sequence(final FeedMessage message) {
        return ((FeedMessage.Trade) message).sequence();
    }

    private List<FeedMessage> heartbeat() {
        final FeedHeartbeatEncoder encoder = new FeedHeartbeatEncoder().wrapAndApplyHeader(buffer, 0, header);
        return decode(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    private List<FeedMessage> snapshot(final long sequence, final boolean truncated) {
        final BookSnapshotEncoder encoder = new BookSnapshotEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1)
                .instrumentSequence(sequence)
                .time(1)
                .status(InstrumentStatus.OPEN)
                .truncated(truncated ? BooleanType.TRUE : BooleanType.FALSE);
        encoder.bidsCount(2)
                .next()
                .price(100)
                .quantity(1)
                .orderCount(1)
                .next()
                .price(99)
                .quantity(2)
                .orderCount(1);
        encoder.asksCount(1).next().price(101).quantity(3).orderCount(1);
        return decode(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    private List<FeedMessage> update(final long first, final long last) {
        final BookUpdateEncoder encoder = new BookUpdateEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1).firstSequence(first).lastSequence(last).time(1).status(InstrumentStatus.OPEN);
        encoder.levelsCount(2)
                .next()
                .price(101)
                .quantity(0)
                .orderCount(0)
                .side(Side.SELL)
                .next()
                .price(100)
                .quantity(5)
                .orderCount(1)
                .side(Side.BUY);
        return decode(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    private List<FeedMessage> trade(final long sequence) {
        final TradeReportEncoder encoder = new TradeReportEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1)
                .instrumentSequence(sequence)
                .tradeId(sequence)
                .price(1)
                .quantity(1);
        encoder.takerSide(Side.BUY).time(1);
        return decode(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    private List<FeedMessage> ticker(final long sequence, final int tradeCount) {
        final TickerEncoder encoder = new TickerEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.instrumentId(1).instrumentSequence(sequence).tradeCount(tradeCount);
        encoder.status(InstrumentStatus.OPEN);
        return decode(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    private List<FeedMessage> decode(final int length) {
        final List<FeedMessage> out = new ArrayList<>();
        decoder.decode(image, nowNs, buffer, 0, length, out);
        return out;
    }
}
