package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.StreamCounter;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.TestFolders;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.node.archive.ArchiveCheck;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.node.journal.JournalFlush;
import io.unidatum.exchange.node.journal.JournalRecording;
import io.unidatum.exchange.node.journal.JournalWriter;
import io.unidatum.exchange.node.journal.LivePublisher;
import io.unidatum.exchange.node.threads.NodeErrors;
import io.unidatum.exchange.node.threads.NodeThreads;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/** A node's media driver and archive without the cluster, to write journals into. */
final class JournalFixture implements AutoCloseable {
    final MemberEndpoints member =
            MemberEndpoints.parse("127.0.0.1", FreePorts.basePort(1)).get(0);
    private final Consumer<ExchangeNodeContext> settings;
    private final Path folder;
    private NodeThreads threads;
    private MediaDriver driver;
    private Archive archive;
    private Aeron aeron;
    private JournalWriter writer;

    JournalFixture() throws IOException {
        this(ctx -> {});
    }

    JournalFixture(final Consumer<ExchangeNodeContext> settings) throws IOException {
        this.settings = settings;
        folder = TestFolders.create("exchange-journal");
        start(folder.resolve("node"));
    }

    /** Restarts the driver and the archive on the node's folder. */
    void restart() throws IOException {
        stop();
        start(folder.resolve("node"));
    }

    /** Simulates a kill by copying the folder while the archive is running. */
    Path killAndCopy() throws IOException {
        final Path copy = folder.resolve("copy");
        final Path source = folder.resolve("node").resolve("archive");
        Files.createDirectories(copy.resolve("archive"));
        try (var files = Files.list(source)) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve("archive").resolve(file.getFileName()));
            }
        }
        stop();
        return copy;
    }

    void start(final Path dataDir) throws IOException {
        final ExchangeNodeContext ctx = new ExchangeNodeContext();
        ctx.members = List.of(member);
        ctx.memberId = 0;
        ctx.dataDir = dataDir;
        ctx.idleStrategy = IdleStrategies.BACKOFF;
        ctx.aeronDirectoryName = TestFolders.create("exchange-test").toString();
        ctx.storageChecks = false;
        ctx.fileSyncLevel = 0;
        settings.accept(ctx);
        ctx.conclude();
        final NodeErrors errors = new NodeErrors(error -> {});
        final ComponentContexts contexts = new ComponentContexts(ctx, errors);
        threads = NodeThreads.of(ctx.idleStrategy, ctx.fileSyncLevel > 0, errors, new ElectionTrace());
        DataFolder.lock(ctx).close();
        driver = threads.launch(contexts.mediaDriver(threads::onLogReceived));
        assertThat(ArchiveCheck.run(ctx.archiveDir(), SnapshotList.read(ctx.clusterDir())))
                .isEmpty();
        archive = threads.launchArchive(contexts.archive());
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(ctx.aeronDirectoryName));
    }

    /** Opens the journal at the given point. */
    JournalWriter open(final long sequence, final long position, final long chainHash) {
        writer = new JournalWriter(
                new JournalRecording(archiveContext(), YieldingIdleStrategy.INSTANCE, TimeUnit.SECONDS.toNanos(20)),
                new JournalFlush(archive),
                new LivePublisher(
                        aeron.addExclusivePublication(
                                LiveFrameLayout.publicationChannel(member), LiveFrameLayout.STREAM_ID),
                        () -> true,
                        System::nanoTime),
                YieldingIdleStrategy.INSTANCE,
                TimeUnit.SECONDS.toNanos(20),
                () -> {});
        writer.open(sequence, position, chainHash);
        return writer;
    }

    JournalWriter openAtStart() {
        return open(0, 0, 0);
    }

    JournalWriter writer() {
        return writer;
    }

    AeronArchive connect() {
        return AeronArchive.connect(archiveContext().controlResponseStreamId(999));
    }

    /** Returns the writer's position in the archive's control response stream. */
    long archiveAnswersRead() {
        final MutableLong position = new MutableLong(-1);
        final CountersReader counters = aeron.countersReader();
        counters.forEach((counterId, typeId, key, label) -> {
            if (typeId == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID
                    && key.getInt(StreamCounter.STREAM_ID_OFFSET) == JournalRecording.CONTROL_RESPONSE_STREAM_ID) {
                position.value = Math.max(position.value, counters.getCounterValue(counterId));
            }
        });
        return position.value;
    }

    Path archiveDir() {
        return archive.context().archiveDir().toPath();
    }

    Aeron aeron() {
        return aeron;
    }

    List<TestJournal.Frame> frames() {
        return TestJournal.read(member, driver.aeronDirectoryName());
    }

    void stop() {
        CloseHelper.quietCloseAll(writer, aeron);
        threads.close(archive);
        threads.close(driver);
        writer = null;
    }

    @Override
    public void close() {
        stop();
        IoUtil.delete(folder.toFile(), true);
    }

    private AeronArchive.Context archiveContext() {
        return new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .controlRequestChannel("aeron:ipc")
                .controlRequestStreamId(archive.context().localControlStreamId())
                .controlResponseChannel("aeron:ipc");
    }
}
