package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.node.journal.JournalException;
import io.unidatum.exchange.node.journal.JournalWriter;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At sync level 1 the journal is flushed for snapshots. A restart must tolerate any loss of the unflushed part. */
@Slow
class JournalFlushTest {
    private static final int SEGMENT = JournalLayout.TERM_LENGTH;
    private static final int LARGE = 8_000;
    private static final int SECTOR = 512;

    private final FrameMaker frames = new FrameMaker();
    private JournalFixture fixture;
    private Path first;
    private Path second;

    @BeforeEach
    void start() throws IOException {
        fixture = new JournalFixture(ctx -> {
            ctx.fileSyncLevel = 1;
            ctx.logTermLength = SEGMENT;
            ctx.archiveSegmentLength = SEGMENT;
        });
        first = fixture.archiveDir().resolve("0-0.rec");
        second = fixture.archiveDir().resolve("0-" + SEGMENT + ".rec");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void shouldFlushEachFileOnceWhenItIsAwaitedAndNotForEachWrite(@TempDir final Path folder) throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        frames.make(writer, 1);
        ExchangeTestCluster.await("the first frame", () -> writer.recordedPosition() == frames.position());
        // A response proves that the archive has started another duty cycle since the notification.
        assertThat(fixture.frames()).hasSize(1);

        final Path events = folder.resolve("flushes.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            fillTwoFiles(writer, frames);
            recording.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .map(flush -> flush.getString("path"))
                .filteredOn(path ->
                        path != null && path.startsWith(fixture.archiveDir().toString()))
                .map(Path::of)
                .containsExactly(first, fixture.archiveDir(), second, fixture.archiveDir());
    }

    @Test
    void shouldFailIfAFileCannotBeFlushed() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        frames.make(writer, 1);
        writer.awaitRecorded();
        Files.delete(first);
        frames.make(writer, 1);

        assertThatThrownBy(writer::awaitRecorded)
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("cannot be flushed")
                .hasMessageContaining(first.toString());
    }

    /** The journal is stopped cleanly each time, so the catalog lists its full length. */
    @Test
    void shouldRewriteDataThatAPowerCutHasLostFromAnyFile() throws IOException {
        fillTwoFiles(fixture.openAtStart(), frames);
        final List<TestJournal.Frame> whole = fixture.frames();
        final List<Loss> losses = List.of(
                () -> ArchiveCheckTest.write(first, 100 * SECTOR, new byte[SECTOR]),
                () -> cut(first, SEGMENT / 2),
                () -> cut(second, 0),
                () -> Files.delete(second),
                () -> Files.delete(first));

        for (final Loss loss : losses) {
            fixture.stop();
            loss.happen();
            fixture.start(first.getParent().getParent());
            final JournalWriter writer = fixture.openAtStart();
            assertThat(writer.recordedPosition()).isLessThanOrEqualTo(SEGMENT);

            fillTwoFiles(writer, new FrameMaker());

            assertThat(fixture.frames()).isEqualTo(whole);
        }
    }

    private static void fillTwoFiles(final JournalWriter writer, final FrameMaker frames) {
        while (frames.position() <= SEGMENT) {
            frames.make(writer, LARGE, 0);
        }
        writer.awaitRecorded();
    }

    private static void cut(final Path file, final long length) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(length);
        }
    }

    private interface Loss {
        void happen() throws IOException;
    }
}
