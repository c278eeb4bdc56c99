package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.List;

/**
 * How a process reaches the members' archives.
 *
 * @param aeronDirectoryName folder of the media driver to use.
 * @param replayHost name or address of this machine that archives answer and replay to.
 */
public record JournalAccess(List<MemberEndpoints> members, String aeronDirectoryName, String replayHost) {
    /** For {@link StateImage#load}. */
    public StateImageContext imageContext() {
        final StateImageContext context = new StateImageContext();
        context.members = members;
        context.aeronDirectoryName = aeronDirectoryName;
        context.replayHost = replayHost;
        return context;
    }

    /** For a {@link JournalReader} that begins behind a point. */
    public JournalReaderContext readerContext(final JournalPoint startAfter, final JournalHandler handler) {
        final JournalReaderContext context = new JournalReaderContext();
        context.members = members;
        context.aeronDirectoryName = aeronDirectoryName;
        context.replayHost = replayHost;
        context.startAfter = startAfter;
        context.handler = handler;
        return context;
    }
}
