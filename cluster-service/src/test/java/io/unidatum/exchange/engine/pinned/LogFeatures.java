package io.unidatum.exchange.engine.pinned;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.engine.model.ModelEvent;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Names what happens in logs at one encoding version: their kinds of events, and their commands' outcomes. */
final class LogFeatures implements JournalSink {
    private final Set<String> events = new HashSet<>();

    private LogFeatures() {}

    /** Returns names such as "Trade", "OrderCancelled EXPIRED", "group", and those of {@link #outcome}. */
    static Set<String> of(final List<PinnedLog> logs, final int encodingVersion) {
        final Set<String> features = new HashSet<>();
        for (final PinnedLog log : logs) {
            final LogFeatures journal = new LogFeatures();
            final ExchangeStateMachine machine = new ExchangeStateMachine(journal);
            for (final LogEntry entry : log.entries()) {
                journal.events.clear();
                entry.applyTo(machine);
                if (machine.encodingVersion() == encodingVersion) {
                    features.addAll(journal.events);
                    if (entry.kind() == LogEntry.Kind.COMMAND) {
                        addOutcome(entry, machine.response(), !journal.events.isEmpty(), features);
                    }
                }
            }
        }
        return features;
    }

    static String outcome(final int templateId, final RejectReason reason) {
        return "command " + templateId + " " + reason;
    }

    @Override
    public void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHash,
            final long position) {
        final FrameEvents frame = new FrameEvents();
        frame.wrap(
                new JournalFrameDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()),
                offset + length);
        while (frame.next()) {
            final byte[] event = new byte[frame.length()];
            frame.buffer().getBytes(frame.offset(), event);
            events.add(new ModelEvent(event).kind());
        }
    }

    private static void addOutcome(
            final LogEntry entry, final DirectBuffer response, final boolean wroteEvents, final Set<String> features) {
        final int command = templateOf(new UnsafeBuffer(entry.message()));
        if (command == CommandGroupDecoder.TEMPLATE_ID && wroteEvents) {
            features.add("group");
        } else if (templateOf(response) == CommandOutcomeDecoder.TEMPLATE_ID) {
            final CommandOutcomeDecoder outcome =
                    new CommandOutcomeDecoder().wrapAndApplyHeader(response, 0, new MessageHeaderDecoder());
            features.add(outcome(command, outcome.rejectReason()));
        }
    }

    private static int templateOf(final DirectBuffer message) {
        return new MessageHeaderDecoder().wrap(message, 0).templateId();
    }
}
