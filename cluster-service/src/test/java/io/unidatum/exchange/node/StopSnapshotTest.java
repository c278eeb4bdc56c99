package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.JournalLoad;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.disk.HousekeepingContext;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that a restart has little to replay, and that a stop never depends on its snapshot. */
@Timeout(120)
@Slow
class StopSnapshotTest {
    private static final long ONE = 100_000_000L;
    private static final long MIB = 1024 * 1024;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private ExchangeTestCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldRestartFromOneSnapshotWhenAllStopAtOnce() {
        launch(3, ctx -> {});
        final long sequence = fillJournal();

        cluster.terminate(0, 1, 2);

        assertThat(IntStream.range(0, 3).map(this::snapshots)).containsOnly(1);
        cluster.startAll();
        cluster.awaitSameJournals();
        assertThat(IntStream.range(0, 3).mapToLong(this::snapshotSequence)).allMatch(saved -> saved >= sequence);
    }

    @Test
    void shouldTakeOneSnapshotWhenTheFollowersStopFirst() {
        launch(3, ctx -> {});
        fillJournal();
        final int leader = cluster.awaitLeader();

        cluster.terminate((leader + 1) % 3);
        cluster.terminate((leader + 2) % 3);
        cluster.terminate(leader);

        assertThat(IntStream.range(0, 3).map(this::snapshots)).containsOnly(1);
    }

    @Test
    void shouldGoOnLeadingUntilTheSnapshotIsWritten() {
        launch(3, ctx -> ctx.snapshotOnStopNs = TimeUnit.MINUTES.toNanos(1));
        fillJournal();
        final int leader = cluster.awaitLeader();
        cluster.holdSnapshots(leader);

        final CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> cluster.terminate(leader));
        cluster.awaitHeldSnapshots();
        trade();
        assertThat(cluster.isLeading(leader)).isTrue();
        cluster.releaseSnapshots();
        stopped.join();

        assertThat(snapshots(leader)).isOne();
        cluster.awaitLeader();
        trade();
    }

    @Test
    void shouldTakeNoSnapshotOfAShortLog() {
        launch(1, ctx -> {});
        trade();

        cluster.terminate(0);

        assertThat(snapshots(0)).isZero();
    }

    @Test
    void shouldStopWithoutAQuorum() {
        launch(3, ctx -> ctx.snapshotOnStopNs = TimeUnit.DAYS.toNanos(1));
        fillJournal();
        final int leader = cluster.awaitLeader();
        cluster.abort((leader + 1) % 3);
        cluster.abort((leader + 2) % 3);

        cluster.terminate(leader);

        assertThat(snapshots(leader)).isZero();
    }

    @Test
    void shouldStopIfTheSnapshotDoesNotEnd() {
        launch(1, ctx -> ctx.snapshotOnStopNs = TimeUnit.MILLISECONDS.toNanos(500));
        fillJournal();
        cluster.holdSnapshots(0);

        cluster.terminate(0);

        assertThat(snapshots(0)).isZero();
    }

    @Test
    void shouldTakeASnapshotWhenTheJournalHasGrown() {
        launch(1, ctx -> {
            ctx.intervalNs = TimeUnit.MILLISECONDS.toNanos(100);
            ctx.snapshotJournalBytes = MIB;
        });

        fillJournal();

        await("a snapshot", () -> snapshots(0) > 0);
    }

    private void launch(final int members, final Consumer<HousekeepingContext> settings) {
        cluster = ExchangeTestCluster.launch(members, ctx -> settings.accept(ctx.housekeeping));
        cluster.bootstrap(2);
    }

    /** Makes a snapshot worth taking, and returns the last sequence. */
    private long fillJournal() {
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (cluster.node(cluster.awaitLeader()).facts().journalPosition() <= MIB) {
                load.quote();
            }
        }
        return cluster.node(cluster.awaitLeader()).facts().lastSequence();
    }

    private void trade() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.SELL, 100 * ONE, ONE));
        }
    }

    private int snapshots(final int memberId) {
        return SnapshotList.read(cluster.dataDir(memberId).resolve("cluster"))
                .snapshots()
                .size();
    }

    private long snapshotSequence(final int memberId) {
        return cluster.node(memberId).facts().snapshots().sequence();
    }
}
