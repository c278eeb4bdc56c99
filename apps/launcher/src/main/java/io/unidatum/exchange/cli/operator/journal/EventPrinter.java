package io.unidatum.exchange.cli.operator.journal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.unidatum.exchange.client.journal.JournalHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.agrona.DirectBuffer;

/** Prints events as lines of JSON. Not thread safe. */
final class EventPrinter implements JournalHandler, AutoCloseable {
    private final EventFields fields = new EventFields();
    private final JsonGenerator json;
    private boolean isAfterGap;

    EventPrinter(final OutputStream out) throws IOException {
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
            json.writeStartObject();
            json.writeNumberField("sequence", sequence);
            json.writeNumberField("time", time);
            fields.write(json, templateId, buffer, offset, blockLength, version);
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void onGap(final long nextSequence) {
        isAfterGap = true;
    }

    @Override
    public void onFrameEnd(
            final long lastSequence, final long position, final long chainHash, final boolean lastOfCommand) {
        try {
            json.writeStartObject();
            json.writeNumberField("frame", lastSequence);
            json.writeNumberField("position", position);
            json.writeStringField("chainHash", VerifyCommand.hex(chainHash));
            json.writeBooleanField("lastOfCommand", lastOfCommand);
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
}
