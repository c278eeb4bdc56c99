package io.unidatum.exchange.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Damages the folder of a real node that has been through two terms and a snapshot. */
@Timeout(120)
@Slow
class FolderCheckTest {
    private static final int SECTOR = 512;

    private ExchangeTestCluster cluster;
    private LocalMember self;
    private FolderCheck check;
    private Path terms;
    private Path vote;

    @BeforeEach
    void runANode() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1);
        cluster.takeSnapshot();
        cluster.stop(0);
        cluster.start(0);
        cluster.awaitLeader();
        cluster.stop(0);
        final Path data = cluster.dataDir(0);
        self = new LocalMember(cluster.members(), 0, data, data.resolve("archive"), data.resolve("cluster"), "");
        check = new FolderCheck(self);
        terms = RecordingLogCheck.file(self.clusterDir());
        vote = NodeStateCheck.file(self.clusterDir());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldFindEveryFlippedBitAndEveryTruncationOfTheTerms() throws IOException {
        final byte[] intact = Files.readAllBytes(terms);
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            flip(terms, bit);
            assertThat(new RecordingLogCheck(self.clusterDir()).isIntact(true, true))
                    .as("bit %d", bit)
                    .isFalse();
            flip(terms, bit);
        }
        for (int length = 0; length < intact.length; length++) {
            setLength(terms, length);
            assertThat(new RecordingLogCheck(self.clusterDir()).isIntact(true, true))
                    .as("length %d", length)
                    .isFalse();
            write(terms, 0, intact);
        }
        assertThat(check.run()).isEmpty();
    }

    @Test
    void shouldFindEveryFlippedBitThatChangesTheTermOfTheLastVote() throws IOException {
        for (int bit = 0; bit < SECTOR * Byte.SIZE; bit++) {
            flip(vote, bit);
            if (NodeStateCheck.isIntact(self.clusterDir(), true)) {
                try (NodeStateFile state = new NodeStateFile(self.clusterDir().toFile(), false, 0)) {
                    assertThat(state.candidateTerm().candidateTermId())
                            .as("bit %d", bit)
                            .isEqualTo(1);
                }
            }
            flip(vote, bit);
        }
        assertThat(check.run()).isEmpty();
    }

    @Test
    void shouldNameAnyFileThatIsMissingTruncatedOrZeroed() throws IOException {
        final Path log =
                self.archiveDir().resolve(SnapshotList.read(self.clusterDir()).logRecordingId() + "-0.rec");
        final Path positions = self.clusterDir().resolve("positions.dat");
        final Path catalog = self.archiveDir().resolve("archive.catalog");
        for (final Path file : List.of(terms, vote, positions, catalog, log)) {
            final Path intact = Files.move(file, self.dataDir().resolve("intact"));
            assertThat(check.run()).as("missing").contains(file);
            Files.copy(intact, file);
            setLength(file, 128);
            assertThat(check.run()).as("truncated").contains(file);
            setLength(file, 0);
            assertThat(check.run()).as("empty").contains(file);
            setLength(file, Files.size(intact));
            assertThat(check.run()).as("zeroed").contains(file);
            Files.delete(file);
            Files.move(intact, file);
            assertThat(check.run()).isEmpty();
        }
    }

    @Test
    void shouldNameAnIntactButOutOfDateTableOfTerms() throws IOException {
        final byte[] earlier = Files.readAllBytes(terms);
        cluster.start(0);
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            ExchangeTestCluster.accept(operator, TestCommands.createAccount(7_001));
        }
        cluster.stop(0);

        Files.write(terms, earlier);

        assertThat(check.run()).contains(terms);
    }

    @Test
    void shouldCutOffATornAppendButNotHideDamageByALaterWrite() throws IOException {
        final byte[] intact = Files.readAllBytes(terms);
        setLength(terms, intact.length + 100);
        assertThat(check.run()).isEmpty();
        assertThat(terms).hasBinaryContent(intact);

        try (RecordingLog log = new RecordingLog(self.clusterDir().toFile(), false)) {
            flip(terms, RecordingLog.TERM_BASE_LOG_POSITION_OFFSET * Byte.SIZE + 6);
            log.commitLogPosition(0, 4_096);
        }
        assertThat(check.run()).contains(terms);
    }

    @Test
    void shouldAcceptStaleChecksumsOnceAfterARollbackButNoChangedTerm() throws IOException {
        // The previous release deletes the damage marker, and leaves arbitrary data in the bytes that it does not use.
        Files.delete(self.dataDir().resolve("damaged"));
        flip(terms, RecordingLog.CHECKSUM_OFFSET * Byte.SIZE);
        write(vote, 96, new byte[SECTOR]);
        final int termBit = RecordingLog.LEADERSHIP_TERM_ID_OFFSET * Byte.SIZE + 2;
        flip(terms, termBit);
        assertThat(check.run()).contains(terms);
        flip(terms, termBit);

        assertThat(check.run()).isEmpty();
        check.seal();

        assertThat(check.run()).isEmpty();
        flip(terms, RecordingLog.CHECKSUM_OFFSET * Byte.SIZE);
        assertThat(check.run()).contains(terms);
    }

    private static void flip(final Path file, final int bit) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            bytes.seek(bit / Byte.SIZE);
            write(file, bit / Byte.SIZE, new byte[] {(byte) (bytes.read() ^ 1 << bit % Byte.SIZE)});
        }
    }

    private static void write(final Path file, final int offset, final byte[] content) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            bytes.write(content);
        }
    }

    private static void setLength(final Path file, final long length) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(length);
        }
    }
}
