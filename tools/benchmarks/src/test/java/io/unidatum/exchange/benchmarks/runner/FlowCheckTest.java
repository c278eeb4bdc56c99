package io.unidatum.exchange.benchmarks.runner;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.benchmarks.engine.Cycles;
import io.unidatum.exchange.benchmarks.engine.JournalVenue;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.TradeEncoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlowCheckTest {
    private static final Traffic TRAFFIC = new Traffic(EncodingVersions.LAST, false, TimeUnit.SECONDS.toNanos(1));
    private static final Traffic PLAIN = new Traffic(EncodingVersions.GROUPS - 1, false, TRAFFIC.validNs());

    @TempDir
    Path own;

    @TempDir
    Path earlier;

    @Test
    void shouldAcceptTheSameFlowInAnotherEncoding() throws IOException {
        new Cycles(EncodingVersions.LAST, 1).remote(own.resolve("mixed"), 1_000);
        new Cycles(EncodingVersions.GROUPS - 1, 1).remote(earlier.resolve("mixed"), 1_000);

        assertThatCode(this::check).doesNotThrowAnyException();
    }

    @Test
    void shouldShowTheFirstCommandThatDiffers() throws IOException {
        record(own, venue -> order(venue, 0, Side.SELL, 1));
        record(earlier, venue -> order(venue, 0, Side.SELL, 2));

        assertThatThrownBy(this::check)
                .hasMessageStartingWith("the builds got different commands in the flow test. After 0 commands")
                .hasMessageMatching(".*this build has Order.*quantity=1000000,.*build has Order.*quantity=2000000,.*");
    }

    @Test
    void shouldNoticeAFlowThatEndsEarly() throws IOException {
        record(own, venue -> order(venue, 0, Side.SELL, 1));
        record(earlier, venue -> {
            order(venue, 0, Side.SELL, 1);
            venue.cancel(0, "0");
        });

        assertThatThrownBy(this::check)
                .hasMessageContaining("this build has no more, and the earlier build has Cancel");
    }

    @Test
    void shouldNoticeThatTheSameCommandsMadeDifferentTrades() throws IOException {
        record(own, FlowCheckTest::cross);
        try (JournalFile journal = new JournalFile(earlier.resolve("test"))) {
            final JournalVenue venue = new JournalVenue(overcharging(journal), 2, 1, PLAIN, 1);
            cross(venue);
            venue.advance(1);
        }

        assertThatThrownBy(this::check)
                .hasMessageStartingWith("the builds made different trades in the flow test. After 2 commands and 0")
                .hasMessageEndingWith("takerFee=777]");
    }

    @Test
    void shouldNotAcceptFlowsThatAreMissingOrEmpty() throws IOException {
        assertThatThrownBy(this::check).hasMessage("this build generated the flows [], and the earlier build []");

        record(own, venue -> {});
        assertThatThrownBy(this::check).hasMessage("this build generated the flows [test], and the earlier build []");

        record(earlier, venue -> {});
        assertThatThrownBy(this::check).hasMessage("the flow test has no commands in either build");
    }

    private void check() throws IOException {
        FlowCheck.requireSame(own, earlier);
    }

    /** Stands for a state machine with a mistake. It changes the events in place, so they must not be packed. */
    private static JournalSink overcharging(final JournalFile journal) {
        return (buffer, offset, length, firstSequence, count, chainHash, position) -> {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            final FrameEvents events = new FrameEvents();
            events.wrap(new JournalFrameDecoder().wrapAndApplyHeader(copy, 0, new MessageHeaderDecoder()), length);
            while (events.next()) {
                if (events.header().templateId() == TradeEncoder.TEMPLATE_ID) {
                    new TradeEncoder()
                            .wrap(copy, events.offset() + MessageHeaderDecoder.ENCODED_LENGTH)
                            .takerFee(777);
                }
            }
            journal.append(copy, 0, length);
        };
    }

    private static void cross(final JournalVenue venue) {
        order(venue, 0, Side.SELL, 1);
        order(venue, 1, Side.BUY, 1);
    }

    private static void order(final JournalVenue venue, final int account, final Side side, final int lots) {
        venue.order(account, 0, side, TimeInForce.GTC, 0, lots, Integer.toString(account));
    }

    private static void record(final Path folder, final Consumer<JournalVenue> flow) throws IOException {
        try (JournalFile journal = new JournalFile(folder.resolve("test"))) {
            final JournalVenue venue = new JournalVenue(journal, 2, 1, TRAFFIC, 1);
            flow.accept(venue);
            venue.advance(1);
        }
    }
}
