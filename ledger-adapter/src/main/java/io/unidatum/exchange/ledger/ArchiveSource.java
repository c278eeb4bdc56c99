package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Reads the journal from the cluster members' archives. */
final class ArchiveSource implements JournalSource {
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(1);

    private final JsonClient health = new JsonClient(HEALTH_TIMEOUT);
    private final List<MemberEndpoints> members;
    private final JournalAccess journal;

    ArchiveSource(final List<MemberEndpoints> members, final String aeronDirectoryName, final String replayHost) {
        this.members = members;
        this.journal = new JournalAccess(members, aeronDirectoryName, replayHost);
    }

    @Override
    public Feed open(final JournalPoint startAfter, final JournalHandler handler) {
        return new ReaderFeed(new JournalReader(journal.readerContext(startAfter, handler)));
    }

    /** A node applies only committed commands, and no command lowers the version, so any node's word is enough. */
    @Override
    public int encodingVersion() {
        return members.stream().mapToInt(this::encodingVersionOf).max().orElse(0);
    }

    private int encodingVersionOf(final MemberEndpoints member) {
        try {
            return health.get(member.status(), "/health")
                    .path("encodingVersion")
                    .asInt();
        } catch (final IOException ex) {
            return 0;
        }
    }

    private record ReaderFeed(JournalReader reader) implements Feed {
        @Override
        public int poll() {
            return reader.doWork();
        }

        @Override
        public JournalReaderStatus status() {
            return reader.status();
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
