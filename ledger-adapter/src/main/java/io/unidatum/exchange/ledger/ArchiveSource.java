package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.List;

/** Reads the journal from the cluster members' archives. */
final class ArchiveSource implements JournalSource {
    private final JournalAccess journal;

    ArchiveSource(final List<MemberEndpoints> members, final String aeronDirectoryName, final String replayHost) {
        this.journal = new JournalAccess(members, aeronDirectoryName, replayHost);
    }

    @Override
    public Feed open(final JournalPoint startAfter, final JournalHandler handler) {
        return new ReaderFeed(new JournalReader(journal.readerContext(startAfter, handler)));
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
