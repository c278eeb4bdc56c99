package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.node.journal.JournalException;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node's start-up, start-up errors and shutdown. */
@Slow
@Timeout(60)
class NodeStartTest {
    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private ExchangeTestCluster cluster;
    private long recordingId = -1;

    @TempDir
    private Path temporary;

    @BeforeEach
    void launch() {
        cluster = ExchangeTestCluster.launch(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldStartAtOnceWhereANodeWasKilledAMomentAgo() throws IOException {
        copyMarkFiles(cluster.dataDir(0), temporary);
        cluster.stop(0);
        copyMarkFiles(temporary, cluster.dataDir(0));

        // Aeron would refuse to start on mark files that were stamped in the last 10 s.
        cluster.start(0);

        assertThat(cluster.awaitLeader()).isZero();
    }

    @Test
    void shouldRefuseASecondNodeOnTheSameFolder() {
        final ExchangeNodeContext ctx = cluster.context(0);
        ctx.aeronDirectoryName = temporary + "/aeron";
        assertThatThrownBy(() -> ExchangeNode.launch(ctx))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("another node is running on the data folder");
        assertThat(cluster.node(0).health().toMap()).containsEntry("status", "UP");
    }

    @Test
    void shouldNameTheUdpPortInUse() throws IOException {
        cluster.stop(0);
        try (DatagramSocket taken = new DatagramSocket(null)) {
            taken.bind(address(cluster.members().get(0).consensus()));

            assertThatThrownBy(() -> cluster.start(0))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContaining(cluster.members().get(0).consensus());
        }
        cluster.start(0);
        cluster.awaitLeader();
    }

    @Test
    void shouldNameTheTcpPortInUse() throws IOException {
        cluster.stop(0);
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(address(cluster.members().get(0).status()));

            assertThatThrownBy(() -> cluster.start(0))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContaining(cluster.members().get(0).status());
        }
    }

    @Test
    void shouldRefuseAFolderThatCannotBeWritten() throws IOException {
        final Path file = Files.writeString(temporary.resolve("file"), "no folder");

        final ExchangeNodeContext ctx = cluster.context(0);
        ctx.dataDir = file;
        assertThatThrownBy(() -> ExchangeNode.launch(ctx))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("cannot be written");
    }

    @Test
    void shouldServeItsHealth() throws Exception {
        ExchangeTestCluster.await("UP", () -> cluster.node(0).health().status() == HealthStatus.UP);

        final HttpResponse<String> answer = ask("/health");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body())
                .contains("\"component\":\"node\"", "\"role\":\"LEADER\"", "\"leaderId\":0", "\"lastSequence\":0");
    }

    @Test
    void shouldServeItsMetrics() throws Exception {
        ExchangeTestCluster.await("UP", () -> cluster.node(0).health().status() == HealthStatus.UP);

        assertThat(ask("/metrics").body())
                .contains(
                        "exchange_node_up{component=\"node\"} 1.0",
                        "exchange_node_role{component=\"node\",state=\"LEADER\"} 1.0",
                        "exchange_node_role{component=\"node\",state=\"FOLLOWER\"} 0.0",
                        "exchange_node_sequence{component=\"node\"} 0.0",
                        "exchange_node_commit_position",
                        "exchange_node_log_flush_seconds_count",
                        "exchange_node_log_flush_pending_seconds",
                        "exchange_node_slow_disk_hand_overs_total{component=\"node\"} 0.0",
                        "jvm_memory_used_bytes");
    }

    @Test
    void shouldEndWithAnErrorWhenTheArchiveStopsRecordingTheJournal() throws Exception {
        stopJournalRecording();

        final Optional<Throwable> reason = cluster.node(0).awaitTermination();

        assertThat(reason).get().isInstanceOf(JournalException.class);
        assertThat(ask("/health").statusCode()).isEqualTo(503);
        assertThat(ask("/health").body()).contains("no longer records the journal");
        assertThat(errors.expected()).isNotEmpty();
    }

    @Test
    void shouldEndWithoutAnErrorWhenClosed() throws InterruptedException {
        final ExchangeNode node = cluster.node(0);
        cluster.stop(0);

        assertThat(node.awaitTermination()).isEmpty();
    }

    private HttpResponse<String> ask(final String path) throws IOException, InterruptedException {
        final URI uri = URI.create("http://" + cluster.members().get(0).status() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private void stopJournalRecording() {
        // Use the node's own media driver, because remote archive clients are read-only.
        try (Aeron aeron =
                        Aeron.connect(new Aeron.Context().aeronDirectoryName(cluster.context(0).aeronDirectoryName));
                AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                        .aeron(aeron)
                        .controlRequestChannel("aeron:ipc")
                        .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                        .controlResponseChannel("aeron:ipc"))) {
            archive.listRecordingsForUri(
                    0,
                    10,
                    "aeron:ipc",
                    JournalLayout.STREAM_ID,
                    (c, r, id, t0, t1, p0, p1, ti, sl, tl, mtu, session, stream, sc, oc, source) -> recordingId = id);
            archive.tryStopRecordingByIdentity(recordingId);
        }
    }

    private static InetSocketAddress address(final String endpoint) {
        final String[] parts = endpoint.split(":");
        return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
    }

    private static void copyMarkFiles(final Path from, final Path to) throws IOException {
        for (final String name :
                List.of("archive/archive-mark.dat", "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat")) {
            Files.createDirectories(to.resolve(name).getParent());
            Files.copy(from.resolve(name), to.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
