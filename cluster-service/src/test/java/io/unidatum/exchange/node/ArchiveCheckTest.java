package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.node.archive.ArchiveCheck;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.journal.JournalWriter;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the start-up recovery of a recording that was not stopped cleanly. */
class ArchiveCheckTest {
    private static final int PAGE = 4_096;
    private static final int SECTOR = 512;
    private static final int LARGE = 8_000;
    private static final int SMALL = 300;
    /** The archive looks for the end of a recording in reads of this many bytes, each from the start of a frame. */
    private static final int READ = 1 << 20;

    private final FrameMaker frames = new FrameMaker();
    private JournalFixture fixture;

    @BeforeEach
    void start() throws IOException {
        fixture = new JournalFixture();
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void shouldCutOffALastFrameThatWasWrittenInPart() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        frames.make(writer, 10);
        final long before = frames.position();
        frames.make(writer, LARGE, 0);
        writer.awaitRecorded();
        final Path copy = fixture.killAndCopy();
        eraseBehindFirstPage(copy, before);

        fixture.start(copy);

        final List<TestJournal.Frame> recorded = fixture.frames();
        assertThat(recorded).hasSize(10);
        assertThat(recorded.get(9).position()).isEqualTo(before);
        final FrameMaker again = new FrameMaker();
        final JournalWriter resumed = fixture.openAtStart();
        again.make(resumed, 10);
        again.make(resumed, LARGE, 0);
        resumed.awaitRecorded();
        assertThat(fixture.frames()).hasSize(11);
    }

    /** Aeron's archive counts pages from the start of its read, so its own check would miss this torn frame. */
    @Test
    @Slow
    void shouldCutOffATornFrameBehindTheFirstRead() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        frames.make(writer, SMALL, 0);
        final long length = frames.position();
        final long secondRead = (READ + length - 1) / length * length;
        int whole = 0;
        long before = 0;
        while (before < secondRead || !reaches(frames.position(), secondRead % PAGE)) {
            before = frames.position();
            frames.make(writer, SMALL, 0);
            whole++;
        }
        writer.awaitRecorded();
        final Path copy = fixture.killAndCopy();
        eraseBehindFirstPage(copy, before);

        fixture.start(copy);

        assertThat(fixture.frames()).hasSize(whole);
    }

    /** The rest of a term is padded when the next frame does not fit; nothing but the padding's header is written. */
    @Test
    @Slow
    void shouldStartAfterAKillBehindThePaddingOfATerm() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        int whole = 0;
        while (frames.fitsTerm(LARGE)) {
            frames.make(writer, LARGE, 0);
            whole++;
        }
        assertThat(JournalLayout.TERM_LENGTH - frames.position()).isGreaterThan(PAGE);
        frames.make(writer, LARGE, 0);
        writer.awaitRecorded();
        final Path copy = fixture.killAndCopy();
        erase(copy, JournalLayout.TERM_LENGTH);

        fixture.start(copy);

        assertThat(fixture.frames()).hasSize(whole);
    }

    @Test
    @Slow
    void shouldKeepALastFrameThatEndsInZeros() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        frames.make(writer, 10);
        frames.make(writer, new byte[LARGE]);
        writer.awaitRecorded();
        final Path copy = fixture.killAndCopy();

        fixture.start(copy);

        final List<TestJournal.Frame> recorded = fixture.frames();
        assertThat(recorded).hasSize(11);
        assertThat(recorded.get(10).position()).isEqualTo(frames.position());
    }

    /**
     * If the last frame extends past the end of a read, Aeron's own check would look for it before the start of its
     * buffer, and the archive would fail to start.
     */
    @Test
    @Slow
    void shouldKeepALastFrameThatReachesOverTheEndOfARead() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        int whole = 0;
        for (; frames.position() <= READ; whole++) {
            frames.make(writer, LARGE, 0);
        }
        writer.awaitRecorded();

        fixture.start(fixture.killAndCopy());

        assertThat(fixture.frames()).hasSize(whole);
    }

    @Test
    @Slow
    void shouldEndBeforeTheFirstSectorThatAPowerCutHasLost() throws IOException {
        final List<Long> ends = record(60);
        final Path segment = segment(fixture.killAndCopy());
        final Saved saved = Saved.of(segment, frames.position());
        final Random random = new Random(38);
        for (int round = 0; round < 40; round++) {
            saved.restore();
            final long flushed = ends.get(random.nextInt(ends.size() - 1));
            final int chance = 2 + random.nextInt(20);
            for (long at = flushed; at < frames.position(); at += SECTOR - at % SECTOR) {
                if (random.nextInt(chance) == 0) {
                    write(segment, at, new byte[(int) (SECTOR - at % SECTOR)]);
                }
            }
            final int firstLost = Arrays.mismatch(begin(segment, saved.frames().length), saved.frames());
            final long lost = firstLost < 0 ? frames.position() : firstLost;
            final int end = (int) ends.stream()
                    .filter(at -> at <= lost)
                    .mapToLong(at -> at)
                    .max()
                    .orElseThrow();

            assertThat(check(segment)).isEmpty();

            final byte[] expected = Arrays.copyOf(Arrays.copyOf(saved.frames(), end), saved.frames().length);
            assertThat(begin(segment, expected.length)).as("round %d", round).isEqualTo(expected);
        }
    }

    @Test
    void shouldNotMistakeAChangedByteForATornWrite() throws IOException {
        final List<Long> ends = record(10);
        final Path segment = segment(fixture.killAndCopy());
        final Saved saved = Saved.of(segment, frames.position());
        final long frame = ends.get(4);
        // Flip bits in the length, version, both flags, type, term offset, checksum, term id and payload.
        for (final int[] bit : new int[][] {
            {1, 4}, {1, 16}, {3, 128}, {4, 1}, {5, 128}, {5, 64}, {6, 1}, {6, 2}, {9, 1}, {12, 1}, {20, 1}, {100, 1}
        }) {
            saved.restore();
            flip(segment, frame + bit[0], bit[1]);
            final byte[] damaged = begin(segment, saved.frames().length);

            assertThat(check(segment)).as("byte %d", bit[0]).contains(segment);
            assertThat(begin(segment, damaged.length)).isEqualTo(damaged);
        }
    }

    @Test
    void shouldEndTheJournalBeforeADamagedFrameAndWriteItAgain() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        frames.make(writer, 4);
        final long end = frames.position();
        frames.make(writer, 6);
        writer.awaitRecorded();
        final List<TestJournal.Frame> whole = fixture.frames();
        final Path copy = fixture.killAndCopy();
        flip(segment(copy), end + 40, 1);

        fixture.start(copy);

        assertThat(fixture.frames()).isEqualTo(whole.subList(0, 4));
        final JournalWriter resumed = fixture.openAtStart();
        new FrameMaker().make(resumed, 10);
        resumed.awaitRecorded();
        assertThat(fixture.frames()).isEqualTo(whole);
    }

    @Test
    @Slow
    void shouldNotMistakeALostSectorForATornWriteIfMoreFollowsThanAWriteHolds() throws IOException {
        final JournalWriter writer = fixture.openAtStart();
        while (frames.position() < READ + 4 * PAGE) {
            frames.make(writer, LARGE, 0);
        }
        writer.awaitRecorded();
        final Path segment = segment(fixture.killAndCopy());
        write(segment, PAGE, new byte[SECTOR]);

        assertThat(check(segment)).contains(segment);
    }

    @Test
    @Slow
    void shouldStartWhereTheCatalogHasANewRecordingAndDoesNotCountIt() throws IOException {
        record(3);
        try (AeronArchive archive = fixture.connect()) {
            archive.addRecordedPublication("aeron:ipc?term-length=64k", 7);
            ExchangeTestCluster.await(
                    "a second recording", () -> RecordingCopy.list(archive).size() == 2);
        }
        final Path copy = fixture.killAndCopy();
        write(
                segment(copy).resolveSibling("archive.catalog"),
                CatalogHeaderDecoder.nextRecordingIdEncodingOffset(),
                new byte[] {1});

        fixture.start(copy);

        assertThat(fixture.frames()).hasSize(3);
    }

    @Test
    @Slow
    void shouldNotMistakeALostSectorForATornWriteIfTheNodeHadUsedItsFrames() throws IOException {
        final List<Long> ends = record(10);
        final Path segment = segment(fixture.killAndCopy());
        write(segment, 2 * SECTOR, new byte[SECTOR]);
        final byte[] damaged = begin(segment, PAGE);

        assertThat(check(segment, ends.get(9))).contains(segment);
        assertThat(begin(segment, PAGE)).isEqualTo(damaged);
        assertThat(check(segment, ends.get(0))).isEmpty();
    }

    @Test
    @Slow
    void shouldFindEveryFlippedBitInTheLengthFlagsAndTypeOfAFrame() throws IOException {
        final List<Long> ends = record(10);
        final Path segment = segment(fixture.killAndCopy());

        for (int index = 0; index < Long.BYTES; index++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                flip(segment, ends.get(4) + index, 1 << bit);
                assertThat(check(segment)).as("byte %d, bit %d", index, bit).contains(segment);
                flip(segment, ends.get(4) + index, 1 << bit);
            }
        }
        assertThat(check(segment)).isEmpty();
    }

    @Test
    @Slow
    void shouldFinishATruncationThatWasInterrupted() throws IOException {
        final long end = record(10).get(4);
        final Path segment = segment(fixture.killAndCopy());
        final byte[] untruncated = begin(segment, PAGE);
        write(segment, end, new byte[PAGE]);
        final byte[] truncated = begin(segment, PAGE);
        assertThat(check(segment, end)).isEmpty();
        write(segment, 0, untruncated);

        assertThat(check(segment, end)).isEmpty();

        assertThat(begin(segment, PAGE)).isEqualTo(truncated);
    }

    @Test
    @Slow
    void shouldFindEveryFlippedBitInTheCatalogsDescriptionOfTheLog() throws IOException {
        final long end = record(10).get(9);
        final Path segment = segment(fixture.killAndCopy());
        final Path catalog = segment.resolveSibling("archive.catalog");
        assertThat(check(segment, end)).isEmpty();
        final int descriptor = CatalogHeaderDecoder.BLOCK_LENGTH + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
        final int first = descriptor + RecordingDescriptorDecoder.recordingIdEncodingOffset();
        final int channelEnd =
                descriptor + RecordingDescriptorDecoder.BLOCK_LENGTH + Integer.BYTES + "aeron:ipc".length();

        for (int index = first; index < channelEnd; index++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                flip(catalog, index, 1 << bit);
                assertThat(check(segment, end))
                        .as("byte %d, bit %d", index, bit)
                        .isPresent();
                flip(catalog, index, 1 << bit);
            }
        }
        assertThat(check(segment, end)).isEmpty();
    }

    static void flip(final Path file, final long position, final int bits) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(position);
            final int value = bytes.read();
            bytes.seek(position);
            bytes.write(value ^ bits);
        }
    }

    /** Records frames whose events contain no zero bytes, and returns where each ends. */
    private List<Long> record(final int count) {
        final JournalWriter writer = fixture.openAtStart();
        final byte[] events = new byte[SMALL];
        Arrays.fill(events, (byte) 7);
        final List<Long> ends = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            frames.make(writer, events);
            ends.add(frames.position());
        }
        writer.awaitRecorded();
        return ends;
    }

    /** A copy of the segment's frames and the catalog, taken immediately after the simulated kill. */
    private record Saved(Path segment, byte[] frames, byte[] catalog) {
        static Saved of(final Path segment, final long length) throws IOException {
            return new Saved(
                    segment, begin(segment, (int) length), begin(segment.resolveSibling("archive.catalog"), PAGE));
        }

        void restore() throws IOException {
            write(segment, 0, frames);
            write(segment.resolveSibling("archive.catalog"), 0, catalog);
        }
    }

    /** Runs the check, treating the recording as the Raft log. */
    private static Optional<Path> check(final Path segment) throws IOException {
        return ArchiveCheck.run(segment.getParent(), new SnapshotList(List.of(), 0, 0));
    }

    private static Optional<Path> check(final Path segment, final long minLogEnd) throws IOException {
        return ArchiveCheck.run(segment.getParent(), new SnapshotList(List.of(), 0, 0), minLogEnd);
    }

    private static byte[] begin(final Path file, final int length) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(length);
        }
    }

    /** Whether a position is between 1 and {@code bytes} bytes past a page boundary. */
    private static boolean reaches(final long position, final long bytes) {
        return position % PAGE > 0 && position % PAGE <= bytes;
    }

    private static void eraseBehindFirstPage(final Path dataDir, final long framePosition) throws IOException {
        erase(dataDir, (framePosition / PAGE + 1) * PAGE);
    }

    private static void erase(final Path dataDir, final long position) throws IOException {
        write(segment(dataDir), position, new byte[3 * PAGE]);
    }

    private static Path segment(final Path dataDir) {
        return dataDir.resolve("archive").resolve("0-0.rec");
    }

    static void write(final Path file, final long position, final byte[] bytes) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(position);
            out.write(bytes);
        }
    }
}
