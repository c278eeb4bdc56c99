package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Writes the events after a sequence to a stream, as whole lines of JSON. A slow consumer blocks the write, and reading
 * continues afterwards where it stopped. Not thread safe, except for {@link #status()}.
 */
final class EventStream implements AutoCloseable {
    /** The lines of one duty cycle, which the reader's event limit bounds. */
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();

    private final EventPrinter printer = new EventPrinter(lines, false);
    private final ResumingReader reader;
    private final OutputStream out;

    EventStream(final List<MemberEndpoints> members, final String replayHost, final long after, final OutputStream out)
            throws IOException {
        this.reader = new ResumingReader(members, replayHost, after, printer);
        this.out = out;
    }

    /**
     * Writes the events that have arrived, and returns the work count.
     *
     * @throws UserError if an event cannot be read or written.
     */
    int doWork() {
        final int work = reader.doWork();
        try {
            printer.flush();
            if (lines.size() > 0) {
                lines.writeTo(out);
                lines.reset();
            }
        } catch (final IOException ex) {
            throw new UserError("the output cannot be written (" + ex.getMessage()
                    + "): start again with --after and the last sequence that was stored");
        }
        return work;
    }

    JournalReaderStatus status() {
        return reader.status();
    }

    @Override
    public void close() {
        reader.close();
    }
}
