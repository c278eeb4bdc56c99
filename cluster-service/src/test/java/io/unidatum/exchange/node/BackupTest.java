package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupException;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests backing up a running cluster and restoring it. The tests run in order, because the last three replace and stop
 * the cluster.
 */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Slow
class BackupTest {
    private static final BackupCipher CIPHER = new BackupCipher("a key");
    private static final long ONE = 100_000_000L;
    private static ExchangeTestCluster cluster;

    @TempDir
    static Path directory;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(3, ctx -> ctx.logTermLength = 256 * 1024);
        cluster.bootstrap(2);
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    @Order(1)
    void shouldBackUpWithoutASnapshotWhileOrdersArrive() throws Exception {
        final AtomicBoolean isOver = new AtomicBoolean();
        final Thread load = new Thread(() -> {
            while (!isOver.get()) {
                trade(1);
            }
        });
        load.start();
        try {
            final BackupManifest manifest = BackupManifest.read(backup().take());
            assertThat(manifest.sequence()).isPositive();
            assertThat(manifest.snapshotLogPosition()).isZero();
            assertThat(manifest.member()).isNotEqualTo(cluster.awaitLeader());
        } finally {
            isOver.set(true);
            load.join();
        }
    }

    @Test
    @Order(2)
    void shouldDetectAFaultyBackup() throws IOException {
        final Path folder = backup().take();
        final BackupRestore restore = new BackupRestore(folder, CIPHER);
        final String file = restore.manifest().files().keySet().stream()
                .filter(name -> name.endsWith(".rec"))
                .findFirst()
                .orElseThrow();
        final Path stored = folder.resolve(file + BackupCipher.SUFFIX);
        try (FileChannel channel = FileChannel.open(stored, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[16]), 200);
        }
        assertThatThrownBy(restore::verify).isInstanceOf(BackupException.class).hasMessageContaining(file);
        Files.delete(stored);
        assertThatThrownBy(restore::verify).hasMessageContaining("is missing");
        assertThatThrownBy(() -> new BackupRestore(directory, CIPHER)).hasMessageContaining("is not a complete backup");
    }

    @Test
    @Order(3)
    void shouldKeepTheNewestBackups() throws IOException {
        final Path newest = backup().take();
        assertThat(NodeBackup.list(directory)).hasSizeGreaterThan(1);
        NodeBackup.prune(directory, 1, any -> false);
        assertThat(NodeBackup.list(directory)).containsExactly(newest);
    }

    @Test
    @Order(4)
    void shouldLeaveABackupAloneThatIsStillBeingMade() {
        final AtomicReference<Throwable> second = new AtomicReference<>();
        final Path first = new NodeBackup(
                        cluster.members(),
                        directory,
                        CIPHER,
                        cluster.clientAeronDirectoryName() + "-backup-first",
                        "127.0.0.1",
                        () -> {
                            if (second.get() == null) {
                                second.set(catchThrowable(() -> backup().take()));
                            }
                            return false;
                        })
                .take();

        assertThat(second.get()).hasMessageContaining("another one is being made");
        new BackupRestore(first, CIPHER).verify();
    }

    @Test
    @Order(5)
    void shouldOutlastALeaderThatIsSilentAndThenBusyWhileAFollowerIsStopped() throws IOException {
        final MemberEndpoints leader = cluster.members().get(cluster.awaitLeader());
        final int source = (leader.memberId() + 1) % 3;
        final int stopped = (leader.memberId() + 2) % 3;
        try (StatusServer relay = StatusServer.launch("127.0.0.1", 0, "relay", () -> Diagnosis.UP);
                Socket refusing = new Socket()) {
            relay.serve(PeerStates.PATH, falteringAtFirst(leader));
            refusing.bind(new InetSocketAddress("127.0.0.1", 0));
            final List<MemberEndpoints> members = new ArrayList<>(cluster.members());
            members.set(leader.memberId(), withStatusPort(leader, relay.port()));
            members.set(stopped, withStatusPort(members.get(stopped), refusing.getLocalPort()));

            assertThat(BackupManifest.read(backup(members).take()).member()).isEqualTo(source);
        }
    }

    @Test
    @Order(6)
    void shouldRestoreAllNodesOntoEmptyFolders() {
        trade(10);
        cluster.takeSnapshot();
        trade(10);
        cluster.awaitSameJournals();
        final ServiceFacts before = cluster.node(cluster.awaitLeader()).facts();
        final Path folder = backup().take();
        final List<TestJournal.Frame> kept = cluster.journal(0);
        trade(5);
        cluster.awaitSameJournals();
        final long lost = cluster.node(0).facts().lastSequence();
        cluster.stopAll();
        final BackupRestore restore = new BackupRestore(folder, CIPHER);
        restore.verify();
        for (int i = 0; i < cluster.size(); i++) {
            IoUtil.delete(cluster.dataDir(i).toFile(), false);
            restore.restore(cluster.dataDir(i));
        }
        assertThatThrownBy(() -> restore.restore(cluster.dataDir(0))).hasMessageContaining("is not empty");

        cluster.startAll();
        cluster.awaitLeader();
        cluster.awaitSameJournals();

        assertThat(restore.manifest().sequence()).isEqualTo(before.lastSequence());
        assertThat(restore.manifest().chainHash()).isEqualTo(String.format("%016x", before.chainHash()));
        trade(5);
        cluster.awaitSameJournals();
        final List<TestJournal.Frame> first = cluster.journal(0);
        assertThat(cluster.journal(1)).isEqualTo(first);
        assertThat(cluster.journal(2)).isEqualTo(first);
        assertThat(first).startsWith(kept.toArray(TestJournal.Frame[]::new));
        assertThat(first.get(kept.size()).chainHash()).isEqualTo(before.chainHash());
        assertThat(first.get(kept.size()).firstSequence()).isGreaterThan(lost);
        assertThat(cluster.node(0).health().toMap()).containsEntry("restoredSequence", before.lastSequence());
    }

    @Test
    @Order(7)
    void shouldBackUpAcrossTheGapAndSkipNoMoreAtTheNextElection() {
        final int leader = cluster.awaitLeader();
        final long last = cluster.node(leader).facts().lastSequence();
        final int frames = cluster.journal(leader).size();
        assertThat(BackupManifest.read(backup().take()).sequence()).isEqualTo(last);

        cluster.stop(leader);
        final int next = cluster.awaitLeader();
        trade(1);
        cluster.awaitSameJournals();

        assertThat(cluster.journal(next).get(frames).firstSequence()).isEqualTo(last + 1);
    }

    @Test
    @Order(8)
    void shouldFailIfNoNodeResponds() {
        cluster.stopAll();
        assertThatThrownBy(() -> backup().take())
                .hasMessageContainingAll("no leader with a majority answers", "Connection refused")
                .hasMessageNotContaining("after waiting");
        assertThat(directory.toFile().list()).noneMatch(name -> name.endsWith(".partial"));
    }

    /** Leaves the first query unanswered, rejects the second, and relays the others to the member. */
    private static JsonEndpoint falteringAtFirst(final MemberEndpoints member) {
        final JsonClient client = new JsonClient(Duration.ofMinutes(1));
        final AtomicInteger queries = new AtomicInteger();
        final CountDownLatch askedAgain = new CountDownLatch(1);
        return request -> {
            final int query = queries.incrementAndGet();
            if (query == 1) {
                askedAgain.await();
            }
            askedAgain.countDown();
            return query <= 2
                    ? JsonResponse.error(503, "BUSY", "too many requests are waiting")
                    : JsonResponse.ok(client.get(member.status(), PeerStates.PATH));
        };
    }

    private static MemberEndpoints withStatusPort(final MemberEndpoints member, final int port) {
        return new MemberEndpoints(member.memberId(), member.host(), member.firstPort() + port - member.statusPort());
    }

    private static NodeBackup backup() {
        return backup(cluster.members());
    }

    private static NodeBackup backup(final List<MemberEndpoints> members) {
        return new NodeBackup(
                members,
                directory,
                CIPHER,
                cluster.clientAeronDirectoryName() + "-backup-"
                        + UUID.randomUUID().toString().substring(0, 8),
                "127.0.0.1",
                () -> false);
    }

    private static void trade(final int orders) {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 0; i < orders; i++) {
                accept(gateway, order(Side.SELL));
                accept(gateway, order(Side.BUY));
            }
        }
    }

    private static TestCommands.Command order(final Side side) {
        return TestCommands.limitOrder(
                side == Side.SELL ? FIRST_ACCOUNT : FIRST_ACCOUNT + 1, DEC_USD, side, 100 * ONE, ONE);
    }
}
