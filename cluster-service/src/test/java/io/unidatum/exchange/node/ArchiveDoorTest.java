package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.exceptions.TimeoutException;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.membership.MemberCopy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that remote clients can only list and replay a node's recordings. */
class ArchiveDoorTest {
    private static final String CHANNEL = "aeron:udp?endpoint=127.0.0.1:0";

    private static ExchangeTestCluster cluster;

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1);
        cluster.takeSnapshot();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void shouldLetOthersListAndReplay() {
        assertThat(cluster.journal(0)).isNotEmpty();
    }

    @Test
    void shouldRefuseToEraseToStopAndToRecord() {
        final List<RecordingExtent> before = list();
        final long journal = MemberCopy.journalOf(before).recordingId();
        final long finished = before.stream()
                .filter(recording -> !recording.isActive())
                .findFirst()
                .orElseThrow()
                .recordingId();

        refuses(
                archive -> archive.truncateRecording(finished, 0),
                archive -> archive.purgeRecording(finished),
                archive -> archive.purgeSegments(journal, 0),
                archive -> archive.tryStopRecordingByIdentity(journal),
                archive -> archive.startRecording(CHANNEL, 77, SourceLocation.LOCAL),
                archive -> archive.extendRecording(finished, CHANNEL, 77, SourceLocation.LOCAL),
                archive -> archive.stopAllReplays(journal),
                archive -> archive.replay(journal, 0, Long.MAX_VALUE, "aeron:ipc", 77));

        assertThat(list()).isEqualTo(before);
        assertThat(cluster.node(0).health().toMap()).containsEntry("status", "UP");
    }

    /** Aeron's archive trusts the session id in a request, regardless of the sender. */
    @Test
    void shouldNotLetOthersEndTheNodesOwnSessions() {
        try (AeronArchive archive = connect()) {
            for (long session = archive.controlSessionId() - 20; session < archive.controlSessionId(); session++) {
                assertThat(archive.archiveProxy().closeSession(session)).isTrue();
            }
            assertThat(archive.getStartPosition(0)).isNotNegative();
        }
        cluster.takeSnapshot();
        assertThat(cluster.node(0).health().toMap()).containsEntry("status", "UP");
    }

    private interface Request {
        void to(AeronArchive archive);
    }

    /** Refused requests get no response, so they are sent concurrently to share one timeout. */
    private static void refuses(final Request... requests) {
        final ExecutorService senders = Executors.newFixedThreadPool(requests.length);
        try {
            CompletableFuture.allOf(Stream.of(requests)
                            .map(request -> CompletableFuture.runAsync(() -> timesOut(request), senders))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            senders.shutdownNow();
        }
    }

    private static void timesOut(final Request request) {
        try (AeronArchive archive = connect()) {
            final ThrowingCallable call = () -> request.to(archive);
            assertThatThrownBy(call).isInstanceOf(TimeoutException.class);
        }
    }

    private static List<RecordingExtent> list() {
        try (AeronArchive archive = connect()) {
            return RecordingCopy.list(archive);
        }
    }

    private static AeronArchive connect() {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(cluster.clientAeronDirectoryName())
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(2))
                .controlRequestChannel(
                        "aeron:udp?endpoint=" + cluster.members().get(0).archiveControl())
                .controlResponseChannel(CHANNEL));
    }
}
