package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.JournalLoad;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.archive.CopyArchive;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.node.disk.HousekeepingFacts;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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
 * Checks that a member that has lost some or all of its data recovers on restart. The tests run in order, because the
 * log is trimmed before the second.
 */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MemberJoiningTest {
    private static final BackupCipher CIPHER = new BackupCipher("a key");
    private static final long ONE = 100_000_000L;
    private static final int SEGMENT = 16 * 1024 * 1024;
    private static ExchangeTestCluster cluster;
    private static int started = -1;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(3, ctx -> {
            ctx.archiveSegmentLength = SEGMENT;
            ctx.logTermLength = 256 * 1024;
            ctx.housekeeping.intervalNs = TimeUnit.MILLISECONDS.toNanos(100);
            ctx.housekeeping.snapshotIntervalNs = 0;
            ctx.housekeeping.snapshotLogBytes = 0;
            ctx.housekeeping.snapshotJournalBytes = 0;
        });
        cluster.bootstrap(2);
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            accept(operator, TestCommands.setRetention(0, 2));
            accept(operator, TestCommands.setConsumer("ledger", true));
        }
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    @Order(1)
    void shouldRejoinWithoutItsDataWhereTheLogIsWholeAndThereIsNoSnapshot() {
        final int follower = follower();
        trade(20);
        wipe(follower);
        trade(20);
        start(follower);
        tradeUntilBack(follower);
        cluster.awaitSameJournals();
        assertThatJournalsAreTheSame();
    }

    /** During a slow copy, the members take snapshots and trim the log. */
    @Test
    @Order(2)
    @Slow
    void shouldTakeARestorableBackupWhileTheLogIsTrimmed(@TempDir final Path directory) {
        fillSegments();
        final AtomicBoolean isTrimmed = new AtomicBoolean();
        final Path folder = new NodeBackup(
                        cluster.members(),
                        directory,
                        CIPHER,
                        cluster.clientAeronDirectoryName() + "-backup",
                        "127.0.0.1",
                        () -> {
                            if (!isTrimmed.getAndSet(true)) {
                                trimLogAndJournal();
                            }
                            return false;
                        })
                .take();
        assertThat(isTrimmed).isTrue();
        final int follower = follower();
        wipe(follower);
        new BackupRestore(folder, CIPHER).restore(cluster.dataDir(follower));
        start(follower);
        tradeUntilBack(follower);
        cluster.awaitSameJournals();
        assertThatTailsAreTheSame();
    }

    /** A member that loses power just after the others have taken a snapshot comes back without that snapshot. */
    @Test
    @Order(3)
    @Slow
    void shouldListTheCopiedSnapshotEvenIfTheSourceOfTheLogLacksIt(@TempDir final Path directory) throws IOException {
        final PeerStates peers = new PeerStates(cluster.members());
        final MemberState owner = peers.query().get(cluster.awaitLeader());
        final MemberState withoutSnapshots = new MemberState(
                owner.memberId(),
                true,
                false,
                owner.leaderId(),
                owner.term(),
                owner.commitPosition(),
                0,
                0,
                owner.entries().stream()
                        .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_TERM)
                        .toList());
        final String aeronDirectory = cluster.clientAeronDirectoryName() + "-copy";
        try (CopyArchive archive =
                        new CopyArchive(aeronDirectory, directory.resolve("archive"), "127.0.0.1", SEGMENT, 0);
                RecordingCopy recordings = archive.client(() -> false)) {
            final MemberCopy copy = new MemberCopy(recordings, cluster.members(), "127.0.0.1");
            copy.copyJournalAndSnapshot(() -> owner, false);
            copy.copyLog(withoutSnapshots, copy.snapshot().logPosition());

            copy.complete(directory, withoutSnapshots, owner.term());

            assertThat(SnapshotList.read(directory).newest()).isEqualTo(copy.snapshot());
        }
    }

    @Test
    @Order(4)
    @Slow
    void shouldRejoinWithoutItsDataWhereLogAndJournalAreTrimmed() {
        // The restored member keeps its journal from the beginning until the next snapshot.
        cluster.takeSnapshot();
        for (int i = 0; i < cluster.size(); i++) {
            final ExchangeNode node = cluster.node(i);
            await("the journal to be trimmed", () -> node.housekeepingFacts().journalStart() > 0);
        }
        final int follower = follower();
        wipe(follower);
        trade(20);
        start(follower);
        tradeUntilBack(follower);
        cluster.awaitSameJournals();
        await(
                "its first housekeeping",
                () -> cluster.node(follower).housekeepingFacts().journalStart() > 0);
        assertThat(cluster.node(follower).housekeepingFacts().journalStart())
                .isEqualTo(leader().housekeepingFacts().journalStart());
        assertThatTailsAreTheSame();
    }

    @Test
    @Order(5)
    @Slow
    void shouldKeepAcknowledgedOrdersWhenTheOthersDieAfterItRejoins() {
        final int lost = follower();
        wipe(lost);
        start(lost);
        await("the member to be back", () -> isBack(lost));
        final long order;
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            order = accept(gateway, order(Side.SELL, 200)).orderId();
        }
        cluster.awaitSameJournals();
        final int leader = cluster.awaitLeader();
        cluster.stop(leader);
        cluster.awaitLeader();
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            accept(gateway, TestCommands.cancelOrder(FIRST_ACCOUNT, order));
        }
        start(leader);
        cluster.awaitSameJournals();
        assertThatTailsAreTheSame();
    }

    @Test
    @Order(6)
    @Slow
    void shouldCopyItsJournalWhenItEndsBeforeItsSnapshot() throws IOException {
        final int follower = follower();
        trade(10);
        cluster.takeSnapshot();
        cluster.awaitSameJournals();
        final long recordingId = journalRecordingId(follower);
        cluster.stop(follower);
        deleteJournal(follower, recordingId);
        start(follower);
        tradeUntilBack(follower);
        cluster.awaitSameJournals();
        assertThatTailsAreTheSame();
    }

    @Test
    @Order(7)
    @Slow
    void shouldNotWaitForTheJournalOfAMemberThatIsDown() throws IOException {
        final long recordingId = journalRecordingId(2);
        cluster.stopAll();
        deleteJournal(2, recordingId);
        cluster.start(1);
        cluster.start(2);
        await("the two members to serve", () -> {
            assertThat(String.valueOf(cluster.node(2).health().toMap().get("joining")))
                    .doesNotContain("member 0");
            return isBack(2);
        });
        start(0);
        tradeUntilBack(0);
        cluster.awaitSameJournals();
        assertThatTailsAreTheSame();
    }

    @Test
    @Order(8)
    @Slow
    void shouldWaitWithAdviceWhileAMajorityHasNoData() {
        final int leader = cluster.awaitLeader();
        final int first = (leader + 1) % 3;
        final int second = (leader + 2) % 3;
        cluster.stopAll();
        IoUtil.delete(cluster.dataDir(first).toFile(), false);
        IoUtil.delete(cluster.dataDir(second).toFile(), false);
        cluster.startAll();
        for (final int emptied : List.of(first, second)) {
            await("the member to say so", () -> String.valueOf(
                            cluster.node(emptied).health().toMap().get("joining"))
                    .contains("restore a backup on all nodes"));
        }
        assertThat(cluster.node(first).health().toMap()).containsEntry("status", "DEGRADED");
        cluster.stopAll();
    }

    /** Generates load until both the log and the journal are longer than one segment, so that they can be trimmed. */
    private static void fillSegments() {
        final HousekeepingFacts before = leader().housekeepingFacts();
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (leader().facts().servicePosition() < before.logStart() + SEGMENT + SEGMENT / 8) {
                load.sendRejected();
            }
            while (leader().facts().journalPosition() < before.journalStart() + SEGMENT + SEGMENT / 8) {
                load.quote();
            }
        }
    }

    private static void trimLogAndJournal() {
        final HousekeepingFacts before = leader().housekeepingFacts();
        try (JournalLoad load = new JournalLoad(cluster)) {
            load.acknowledge("ledger");
            load.quote();
            load.acknowledge("ledger");
        }
        cluster.takeSnapshot();
        trade(2);
        cluster.takeSnapshot();
        for (int i = 0; i < cluster.size(); i++) {
            final ExchangeNode node = cluster.node(i);
            await(
                    "log and journal to be trimmed",
                    () -> node.housekeepingFacts().logStart() > before.logStart()
                            && node.housekeepingFacts().journalStart() > before.journalStart());
        }
    }

    private static void wipe(final int memberId) {
        cluster.abort(memberId);
        IoUtil.delete(cluster.dataDir(memberId).toFile(), false);
    }

    /** Deletes the journal's segment files but keeps the archive's catalog. */
    private static void deleteJournal(final int memberId, final long recordingId) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(cluster.dataDir(memberId).resolve("archive"), recordingId + "-*.rec")) {
            for (final Path file : files) {
                Files.delete(file);
            }
        }
    }

    private static long journalRecordingId(final int memberId) {
        try (RecordingCopy recordings = new RecordingCopy(cluster.context(memberId).aeronDirectoryName, () -> false)) {
            return MemberCopy.journalOf(RecordingCopy.list(recordings.local())).recordingId();
        }
    }

    private static void tradeUntilBack(final int memberId) {
        await("the member to be back", () -> {
            trade(1);
            return isBack(memberId);
        });
    }

    private static boolean isBack(final int memberId) {
        return cluster.node(memberId).health().status() == HealthStatus.UP;
    }

    private static void assertThatJournalsAreTheSame() {
        final List<TestJournal.Frame> first = cluster.journal(0);
        assertThat(cluster.journal(1)).isEqualTo(first);
        assertThat(cluster.journal(2)).isEqualTo(first);
    }

    /** Compares the members' chain hashes, because trimmed journals cannot be read from the beginning. */
    private static void assertThatTailsAreTheSame() {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            accept(operator, TestCommands.recordStateHash());
        }
        cluster.awaitSameJournals();
    }

    private static void trade(final int orders) {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 0; i < orders; i++) {
                accept(gateway, order(Side.SELL, 100));
                accept(gateway, order(Side.BUY, 100));
            }
        }
    }

    private static TestCommands.Command order(final Side side, final long price) {
        return TestCommands.limitOrder(
                side == Side.SELL ? FIRST_ACCOUNT : FIRST_ACCOUNT + 1, DEC_USD, side, price * ONE, ONE);
    }

    /** Picks a follower other than the last one started, whose catch-up replay lingers for a few seconds. */
    private static int follower() {
        final int next = (cluster.awaitLeader() + 1) % cluster.size();
        return next == started ? (next + 1) % cluster.size() : next;
    }

    private static void start(final int memberId) {
        started = memberId;
        cluster.start(memberId);
    }

    private static ExchangeNode leader() {
        return cluster.node(cluster.awaitLeader());
    }
}
