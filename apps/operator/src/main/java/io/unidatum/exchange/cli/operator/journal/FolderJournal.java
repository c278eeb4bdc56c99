package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.node.archive.JournalFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.DirectBuffer;

/** Reads the journal in a node's folder, verifying each frame's sequence and chained hash. Not reusable. */
public final class FolderJournal {
    private final FrameReader frame = new FrameReader();
    private final Path nodeDir;
    private final long after;
    private final JournalHandler handler;

    /** The end of the previous frame; null before the first. */
    private JournalPoint previous;

    private long firstSequence;

    public FolderJournal(final Path nodeDir, final long after, final JournalHandler handler) {
        this.nodeDir = nodeDir;
        this.after = after;
        this.handler = handler;
    }

    /** Delivers the events, and returns the sequence of the first, or 0 if there is none. */
    public long read() {
        final JournalFiles files = JournalFiles.open(nodeDir.resolve("archive"))
                .orElseThrow(() -> new UserError(nodeDir + " has no journal, or this user cannot read it"));
        try {
            files.read(after, this::onFrame);
        } catch (final IOException ex) {
            throw new UserError("the journal in " + nodeDir + " cannot be read to its end: " + ex.getMessage());
        }
        return firstSequence;
    }

    private void onFrame(final DirectBuffer buffer, final int offset, final int length, final long position) {
        frame.wrap(buffer, offset, length);
        if (previous != null && (!frame.follows(previous.sequence()) || frame.chainHash() != previous.chainHash())) {
            throw new UserError("the journal in " + nodeDir + " is broken after sequence " + previous.sequence());
        }
        previous = new JournalPoint(frame.lastSequence(), position, frame.chainHashAfter());
        if (frame.lastSequence() > after) {
            if (firstSequence == 0) {
                firstSequence = Math.max(frame.firstSequence(), after + 1);
            }
            frame.deliver(after, handler);
            handler.onFrameEnd(previous.sequence(), position, previous.chainHash());
        }
    }
}
