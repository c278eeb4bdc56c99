package io.unidatum.exchange.node.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.JournalFrameEncoder;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCheckTest {
    private static final int TERM_LENGTH = 64 * 1024;

    private ArchivingMediaDriver driver;
    private RecordingCopy recordings;
    private ExclusivePublication journal;
    private long chainHash = ChainHash.INITIAL;

    @BeforeEach
    void start(@TempDir final Path folder) {
        final String directory = folder.resolve("aeron").toString();
        driver = ArchivingMediaDriver.launch(
                new MediaDriver.Context()
                        .aeronDirectoryName(directory)
                        .ipcTermBufferLength(TERM_LENGTH)
                        .threadingMode(ThreadingMode.SHARED),
                new Archive.Context()
                        .archiveDir(folder.resolve("archive").toFile())
                        .segmentFileLength(TERM_LENGTH)
                        .controlChannelEnabled(false)
                        .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                        .archiveClientContext(new AeronArchive.Context().controlResponseChannel("aeron:ipc"))
                        .threadingMode(ArchiveThreadingMode.SHARED));
        recordings = new RecordingCopy(directory, () -> false);
        journal = recordings.local().addRecordedExclusivePublication("aeron:ipc", JournalLayout.STREAM_ID);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(recordings, driver);
    }

    @Test
    void shouldAcceptACompleteJournal() {
        append(1);
        append(2);

        assertThat(check().point().sequence()).isEqualTo(2);
    }

    @Test
    void shouldRejectAMissingSequence() {
        append(1);
        append(3);

        assertThatThrownBy(this::check).hasMessageContaining("broken after sequence 1");
    }

    @Test
    void shouldRejectAFrameOfAnotherHistory() {
        append(1);
        chainHash++;
        append(2);

        assertThatThrownBy(this::check).hasMessageContaining("broken after sequence 1");
    }

    private void append(final long sequence) {
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + JournalFrameEncoder.BLOCK_LENGTH]);
        new JournalFrameEncoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder())
                .firstSequence(sequence)
                .chainHash(chainHash)
                .count(1);
        chainHash = ChainHash.extend(chainHash, frame, 0, frame.capacity());
        await().until(() -> journal.offer(frame) > 0);
    }

    private JournalCheck.End check() {
        final AeronArchive archive = recordings.local();
        final long recordingId = await().until(() -> RecordingCopy.list(archive), found -> !found.isEmpty())
                .get(0)
                .recordingId();
        await().until(() -> archive.getMaxRecordedPosition(recordingId) == journal.position());
        recordings.stop(recordingId);
        return JournalCheck.run(archive, RecordingCopy.list(archive).get(0), SnapshotHeaderReader.Point.START);
    }
}
