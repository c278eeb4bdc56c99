package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatEncoder;
import io.unidatum.exchange.sbe.marketdata.TickerEncoder;
import io.unidatum.exchange.sbe.marketdata.TradeReportEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;

class FeedDecoderTest {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(2 * TickerEncoder.BLOCK_LENGTH);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FeedDecoder decoder = new FeedDecoder();

    @Test
    void shouldNotGoBackToTheOlderOfTwoTickers() {
        assertThat(ticker(7, 12)).hasSize(1);
        assertThat(ticker(7, 12)).as("the other publisher's copy").isEmpty();
        assertThat(ticker(7, 11)).as("a trade has left the 24 hours").hasSize(1);
        assertThat(ticker(7, 12)).as("the other publisher's clock is behind").isEmpty();
        assertThat(ticker(6, 10)).isEmpty();
        assertThat(ticker(8, 12)).hasSize(1);
    }

    @Test
    void shouldGiveAnOlderPublishersQuietDayTheLastPrice() {
        final TickerEncoder ticker = new TickerEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .lastPrice(104)
                .status(InstrumentStatus.OPEN);

        assertThat((FeedMessage.Ticker) decode(ticker).get(0))
                .extracting(FeedMessage.Ticker::openPrice, FeedMessage.Ticker::highPrice, FeedMessage.Ticker::lowPrice)
                .containsOnly(104L);
    }

    @Test
    void shouldTakeHeartbeatsButNoTrades() {
        assertThat(decode(new FeedHeartbeatEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .journalSequence(5)
                        .time(6)))
                .containsExactly(new FeedMessage.Heartbeat(5, 6));
        assertThat(decode(new TradeReportEncoder().wrapAndApplyHeader(buffer, 0, header)))
                .isEmpty();
    }

    private List<FeedMessage> ticker(final long sequence, final int tradeCount) {
        return decode(new TickerEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(1)
                .instrumentSequence(sequence)
                .tradeCount(tradeCount)
                .status(InstrumentStatus.OPEN));
    }

    private List<FeedMessage> decode(final MessageEncoderFlyweight message) {
        final List<FeedMessage> out = new ArrayList<>();
        decoder.decode(buffer, 0, message.limit(), out);
        return out;
    }
}
