package io.unidatum.exchange.client.journal;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.unidatum.exchange.fixtures.cluster.TestFolders;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.testing.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * A fake cluster member that consists of a media driver and an archive. Freezing its single thread simulates a host
 * failure.
 */
final class TestMember implements AutoCloseable {
    private static final long MIN_PARK_NS = 100_000;
    private static final long MAX_PARK_NS = 2_000_000;

    private final MemberEndpoints endpoints;
    private final Path folder;
    private final MediaDriver driver;
    private final Archive archive;
    private final Aeron aeron;
    private final AeronArchive client;
    private final Thread thread;
    private volatile boolean isFrozen;
    private volatile boolean isEnded;
    private ExclusivePublication journal;
    private ExclusivePublication live;
    private int recordedCounterId;

    TestMember(final MemberEndpoints endpoints) throws IOException {
        this.endpoints = endpoints;
        folder = TestFolders.create("test-member");
        final String directory = folder.resolve("aeron").toString();
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory)
                .threadingMode(ThreadingMode.INVOKER)
                .termBufferSparseFile(true)
                .performStorageChecks(false)
                .dirDeleteOnStart(true)
                .publicationTermBufferLength(64 * 1024)
                .ipcTermBufferLength(64 * 1024));
        archive = Archive.launch(new Archive.Context()
                .aeronDirectoryName(directory)
                .mediaDriverAgentInvoker(driver.sharedAgentInvoker())
                .threadingMode(ArchiveThreadingMode.INVOKER)
                .archiveDir(folder.toFile())
                .controlChannel("aeron:udp?endpoint=" + endpoints.archiveControl())
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .segmentFileLength(JournalLayout.TERM_LENGTH)
                .catalogCapacity(64 * 1024));
        thread = new Thread(this::run, "test-member-" + endpoints.memberId());
        thread.setDaemon(true);
        thread.start();
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(directory));
        client = AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .controlRequestChannel(archive.context().localControlChannel())
                .controlRequestStreamId(archive.context().localControlStreamId())
                .controlResponseChannel("aeron:ipc"));
    }

    MemberEndpoints endpoints() {
        return endpoints;
    }

    /** Begins the journal's recording at a position, as a trimmed or copied one would. */
    void startJournal(final long position) {
        final String channel = new ChannelUriStringBuilder()
                .media(CommonContext.IPC_MEDIA)
                .alias(JournalLayout.ALIAS)
                .mtu(JournalLayout.MTU_LENGTH)
                .initialPosition(position, JournalLayout.INITIAL_TERM_ID, JournalLayout.TERM_LENGTH)
                .build();
        journal = record(channel, JournalLayout.STREAM_ID);
    }

    void append(final TestFrames frames) {
        offer(journal, frames.buffer(), 0, frames.length());
        if (journal.position() != frames.point().position()) {
            throw new AssertionError("journal at " + journal.position() + ", frames at " + frames.point());
        }
    }

    /** Sends the last frame as a leader would. A reader must have received an announcement. */
    void sendLive(final long previousPosition, final TestFrames frames) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[LiveFrameLayout.HEADER_LENGTH + frames.length()]);
        LiveFrameLayout.encodeHeader(message, previousPosition, frames.point().position(), 0);
        message.putBytes(LiveFrameLayout.HEADER_LENGTH, frames.buffer(), 0, frames.length());
        offer(live, message, 0, message.capacity());
    }

    /** Announces the journal's end as an idle leader would, if a reader is connected. */
    void announce(final long position) {
        if (live == null) {
            live = aeron.addExclusivePublication(
                    LiveFrameLayout.publicationChannel(endpoints), LiveFrameLayout.STREAM_ID);
        }
        final UnsafeBuffer message = new UnsafeBuffer(new byte[LiveFrameLayout.HEADER_LENGTH]);
        LiveFrameLayout.encodeHeader(message, position, position, 0);
        live.offer(message);
    }

    /** The number of replays in progress. */
    long replays() {
        return archive.context().replaySessionCounter().get();
    }

    /** Waits until everything that was appended is recorded. */
    void awaitRecorded() {
        awaitRecorded(journal);
    }

    /** Stops recording the journal, as an archive with a full disk would. */
    void stopJournal() {
        awaitRecorded();
        journal.close();
    }

    /** Begins another recording on the service's snapshot stream. */
    ExclusivePublication startSnapshot() {
        return record("aeron:ipc?alias=snapshot|term-length=64k", 106);
    }

    void finish(final ExclusivePublication snapshot) {
        awaitRecorded(snapshot);
        snapshot.close();
    }

    void offer(final ExclusivePublication publication, final DirectBuffer buffer, final int offset, final int length) {
        final Deadline deadline = Deadline.after(Duration.ofSeconds(30));
        while (publication.offer(buffer, offset, length) <= 0) {
            if (deadline.hasPassed()) {
                throw new AssertionError("cannot write to " + publication.channel());
            }
            Thread.yield();
        }
    }

    /** Makes this member stop responding. */
    void freeze() {
        isFrozen = true;
    }

    @Override
    public void close() throws IOException {
        isFrozen = false;
        CloseHelper.quietCloseAll(client, aeron);
        isEnded = true;
        try {
            thread.join();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.quietCloseAll(archive, driver);
        IoUtil.delete(driver.context().aeronDirectory(), true);
        IoUtil.delete(folder.toFile(), true);
    }

    private ExclusivePublication record(final String channel, final int streamId) {
        final ExclusivePublication publication = aeron.addExclusivePublication(channel, streamId);
        client.startRecording(
                ChannelUri.addSessionId("aeron:ipc", publication.sessionId()), streamId, SourceLocation.LOCAL, true);
        final CountersReader counters = aeron.countersReader();
        final Deadline deadline = Deadline.after(Duration.ofSeconds(30));
        do {
            if (deadline.hasPassed()) {
                throw new AssertionError("the archive does not record " + channel);
            }
            recordedCounterId =
                    RecordingPos.findCounterIdBySession(counters, publication.sessionId(), client.archiveId());
            Thread.yield();
        } while (recordedCounterId == CountersReader.NULL_COUNTER_ID || !publication.isConnected());
        return publication;
    }

    private void awaitRecorded(final ExclusivePublication publication) {
        final Deadline deadline = Deadline.after(Duration.ofSeconds(30));
        while (aeron.countersReader().getCounterValue(recordedCounterId) < publication.position()) {
            if (deadline.hasPassed()) {
                throw new AssertionError("not recorded up to " + publication.position());
            }
            Thread.yield();
        }
    }

    private void run() {
        final IdleStrategy idle = new BackoffIdleStrategy(0, 0, MIN_PARK_NS, MAX_PARK_NS);
        while (!isEnded) {
            int work = 0;
            if (!isFrozen) {
                work += driver.sharedAgentInvoker().invoke();
                work += archive.invoker().invoke();
            }
            idle.idle(work);
        }
    }
}
