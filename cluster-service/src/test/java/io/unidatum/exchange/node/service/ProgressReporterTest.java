package io.unidatum.exchange.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.JournalFrameEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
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

    @Test
    void shouldReportDuringAVersionSwitchAndAStateHashThatWriteOneEventEach() {
        final EngineFixture exchange = EngineFixture.openedAt(EncodingVersions.FIRST);
        final ExchangeStateMachine machine = new ExchangeStateMachine(reporter);
        EngineFixture.restore(machine, exchange.snapshot());
        for (int id = 1; id <= 20_000; id++) {
            machine.state().deposits.add(0, 0, 0, id, 0);
        }
        exchange.commands.account = 0;
        exchange.commands.validUntil = exchange.now;

        exchange.commands.requestId++;
        final byte[] hash = exchange.commands.recordStateHash();
        exchange.commands.requestId++;

        for (final byte[] command : List.of(hash, exchange.commands.setEncodingVersion(EncodingVersions.LAST))) {
            reports.clear();
            machine.onCommand(exchange.now, EngineFixture.OPERATOR, new UnsafeBuffer(command), 0, command.length);
            reporter.onEntryEnd();
            clock.advance(ProgressReporter.INTERVAL_NS);

            assertThat(reports).containsExactly(exchange.now);
        }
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
