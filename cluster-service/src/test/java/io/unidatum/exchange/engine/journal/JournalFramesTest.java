package io.unidatum.exchange.engine.journal;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Event;
import io.unidatum.exchange.engine.fixture.RecordedJournal;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Tests how events are packed into frames, and the frames' positions. The fixture checks every frame's sequence and
 * hash.
 */
class JournalFramesTest {
    private final EngineFixture exchange = EngineFixture.opened();

    @Test
    void shouldSpreadALongCommandOverFramesThatFit() {
        exchange.fund(1001, "1000", "1000");
        exchange.fund(1002, "1000", "10000");
        for (int i = 0; i < 400; i++) {
            accept(exchange.limit(1001, Side.SELL, "0.01", "1"));
        }
        exchange.journal.frames.clear();
        final Response response = exchange.limit(1002, Side.BUY, "4.01", "1");

        // The events are one acceptance, 400 trades, and the resting of the remainder.
        assertThat(response.lastSequence() - response.firstSequence() + 1).isEqualTo(402);
        final List<RecordedJournal.Frame> frames = exchange.journal.frames;
        assertThat(frames).hasSizeGreaterThan(1);
        for (int i = 0; i < frames.size(); i++) {
            assertThat(frame(frames.get(i)).flags().lastOfCommand()).isEqualTo(i == frames.size() - 1);
            assertThat(frame(frames.get(i)).time()).isEqualTo(exchange.now);
            assertThat(frame(frames.get(i)).encodingVersion()).isEqualTo(EncodingVersions.MIN_SERVED);
        }
    }

    @Test
    void shouldNotMixTheEventsOfTwoCommands() {
        exchange.journal.frames.clear();
        accept(exchange.operate(1001, c -> c.createAccount(0)));
        accept(exchange.operate(1002, c -> c.createAccount(0)));
        assertThat(exchange.journal.frames).hasSize(2);
    }

    @Test
    void shouldPadTheRestOfATermThatAFrameDoesNotFitInto() {
        final long term = JournalLayout.TERM_LENGTH;
        assertThat(JournalPositions.after(0, 100)).isEqualTo(160);
        assertThat(JournalPositions.after(160, 128)).isEqualTo(320);
        assertThat(JournalPositions.after(term - 160, 128)).isEqualTo(term);
        assertThat(JournalPositions.after(term - 128, 128)).isEqualTo(term + 160);
        assertThat(JournalPositions.after(term, 128)).isEqualTo(term + 160);
        assertThat(JournalPositions.after(3 * term - 32, 8160)).isEqualTo(3 * term + 8192);
    }

    @Test
    void shouldGiveEveryEntitySequencesWithoutGap() {
        exchange.fund(1001, "1000", "1000");
        exchange.fund(1002, "1000", "10000");
        for (int i = 0; i < 20; i++) {
            exchange.limit(1001, Side.SELL, "1", "1");
            exchange.limit(1002, Side.BUY, "0.5", "1");
        }
        final List<Event.Traded> trades = exchange.journal.take().stream()
                .filter(Event.Traded.class::isInstance)
                .map(Event.Traded.class::cast)
                .collect(Collectors.toList());
        assertThat(trades).hasSize(20);
        final ExchangeState state = exchange.machine.state();
        final int maker = state.accounts.get(1001);
        final Instrument instrument = state.instruments.get(EngineFixture.DEC_USD);
        // The account has its creation, 2 deposits, 20 orders and 20 trades. The instrument has 20 resting orders and
        // 20 trades.
        assertThat(state.accounts.sequence(maker)).isEqualTo(1 + 2 + 20 + 20);
        assertThat(instrument.sequence()).isEqualTo(20 + 20);
        assertThat(trades.stream().map(Event.Traded::tradeId))
                .isEqualTo(IntStream.rangeClosed(1, 20).mapToObj(i -> (long) i).toList());
    }

    private static JournalFrameDecoder frame(final RecordedJournal.Frame frame) {
        return new JournalFrameDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame.bytes()), 0, new MessageHeaderDecoder());
    }
}
