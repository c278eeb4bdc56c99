package io.unidatum.exchange.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.JournalFrameEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {
    private static final long COMMAND_TIME = 1_000;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<Long> reports = new ArrayList<>();
    private final ProgressReporter reporter =
            new ProgressReporter((buffer, offset, length, sequence, count, hash, position) -> {}, clock, reports::add);

    @Test
    void shouldReportNothingForOrdinaryCommands() {
        for (int command = 0; command < 3; command++) {
            write(ProgressReporter.LARGE_ENTRY_FRAMES - 1, false);
            clock.advance(ProgressReporter.INTERVAL_NS);
            reporter.onEntryEnd();
        }

        assertThat(reports).isEmpty();
    }

    @Test
    void shouldReportOncePerIntervalDuringALargeCommand() {
        write(1_000, false);
        clock.advance(ProgressReporter.INTERVAL_NS);
        write(1_000, false);

        assertThat(reports).containsExactly(COMMAND_TIME, COMMAND_TIME + ProgressReporter.INTERVAL_NS);
    }

    @Test
    void shouldReportDuringAGroupOfManyCommands() {
        write(ProgressReporter.LARGE_ENTRY_FRAMES, true);

        assertThat(reports).containsExactly(COMMAND_TIME);
    }

    private void write(final int frames, final boolean lastOfCommand) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final JournalFrameEncoder frame =
                new JournalFrameEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        frame.time(COMMAND_TIME).flags().lastOfCommand(lastOfCommand);
        for (int i = 0; i < frames; i++) {
            reporter.onFrame(buffer, 0, frame.limit(), 1, 1, 0, 0);
        }
    }
}
