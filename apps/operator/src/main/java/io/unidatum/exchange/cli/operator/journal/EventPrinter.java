package io.unidatum.exchange.cli.operator.journal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.unidatum.exchange.client.journal.JournalHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.agrona.DirectBuffer;

/**
 * Prints events as lines of JSON, and optionally where frames and commands end. A frame's line says whether a command
 * ends with it, and an event's line says so if a command ends inside a frame. A gap in the sequences is marked on
 * the next frame's line, or without such lines on the next event's. Not thread safe.
 */
final class EventPrinter implements JournalHandler, AutoCloseable {
    private final EventFields fields = new EventFields();
    private final JsonGenerator json;
    private final boolean showsBoundaries;
    private boolean isAfterGap;
    private boolean isEventOpen;
    private boolean hasCommandEnded;

    EventPrinter(final OutputStream out, final boolean showsBoundaries) throws IOException {
        this.showsBoundaries = showsBoundaries;
        json = new JsonFactory().createGenerator(out);
        json.setRootValueSeparator(null);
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
        try {
            if (isEventOpen && hasCommandEnded && showsBoundaries) {
                json.writeBooleanField("lastOfCommand", true);
            }
            endEvent();
            isEventOpen = true;
            hasCommandEnded = false;
            json.writeStartObject();
            json.writeNumberField("sequence", sequence);
            json.writeNumberField("time", time);
            if (isAfterGap && !showsBoundaries) {
                json.writeBooleanField("afterGap", true);
                isAfterGap = false;
            }
            fields.write(json, templateId, buffer, offset, blockLength, version);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void onGap(final long nextSequence) {
        isAfterGap = true;
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        hasCommandEnded = true;
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        try {
            endEvent();
            if (!showsBoundaries) {
                return;
            }
            json.writeStartObject();
            json.writeNumberField("frame", lastSequence);
            json.writeNumberField("position", position);
            json.writeStringField("chainHash", VerifyCommand.hex(chainHash));
            json.writeBooleanField("lastOfCommand", hasCommandEnded);
            if (isAfterGap) {
                json.writeBooleanField("afterGap", true);
                isAfterGap = false;
            }
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    void flush() throws IOException {
        json.flush();
    }

    @Override
    public void close() throws IOException {
        json.close();
    }

    /** An event's line stays open until it is known what follows it. */
    private void endEvent() throws IOException {
        if (isEventOpen) {
            isEventOpen = false;
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }
}
