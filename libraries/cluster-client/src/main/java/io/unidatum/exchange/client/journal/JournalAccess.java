package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.List;

/**
 * The settings that a process needs to reach the members' archives.
 *
 * @param aeronDirectoryName the media driver's directory.
 * @param replayHost the local host name or address to which archives send responses and replays.
 */
public record JournalAccess(List<MemberEndpoints> members, String aeronDirectoryName, String replayHost) {
    /** Creates the configuration for a {@link JournalReader} that starts after the given point. */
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
