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
import io.unidatum.exchange.node.disk.HousekeepingFacts;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks that disk usage stays bounded while consumers acknowledge, and that otherwise order entry stops before the
 * disk is full.
 */
@Timeout(300)
@Slow
class HousekeepingTest {
    private static final long ONE = 100_000_000L;
    private static final long MIB = 1024 * 1024;
    private static final int SEGMENT = (int) (16 * MIB);
    private static final long LIMIT = 128 * MIB;
    private static final long SNAPSHOT_LOG_BYTES = 2 * MIB;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private ExchangeTestCluster cluster;

    @BeforeEach
    void launch() {
        cluster = ExchangeTestCluster.launch(3, ctx -> {
            ctx.archiveSegmentLength = SEGMENT;
            ctx.logTermLength = 256 * 1024;
            ctx.housekeeping.intervalNs = TimeUnit.MILLISECONDS.toNanos(100);
            ctx.housekeeping.snapshotLogBytes = SNAPSHOT_LOG_BYTES;
            ctx.housekeeping.diskLimitBytes = LIMIT;
            ctx.housekeeping.inactiveTimeoutNs = TimeUnit.SECONDS.toNanos(3);
        });
        cluster.bootstrap(2);
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            accept(operator, TestCommands.setRetention(0, 2));
            accept(operator, TestCommands.setConsumer("ledger", true));
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldKeepTheDiskBoundedWhileConsumersAcknowledge() {
        long most = 0;
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (leader().facts().journalPosition() < 9L * SEGMENT) {
                load.quote();
                load.acknowledge("ledger");
                awaitSnapshotThatIsDue();
                most = Math.max(most, leader().housekeepingFacts().diskUsedBytes());
            }
        }
        assertThat(most).isLessThan(LIMIT * 8 / 10);
        cluster.awaitSameJournals();
        for (int i = 0; i < cluster.size(); i++) {
            final ExchangeNode node = cluster.node(i);
            await("the journal to be trimmed", () -> node.housekeepingFacts().journalStart() >= 4L * SEGMENT);
            HousekeepingFacts facts;
            Map<String, Object> health;
            do {
                // Trimming may be in progress, so retry until both reports describe the same state.
                facts = node.housekeepingFacts();
                health = node.health().toMap();
            } while (node.housekeepingFacts().journalStart() != facts.journalStart());
            assertThat(facts.snapshotTime()).isPositive();
            assertThat(health)
                    .containsEntry("orderEntrySuspended", false)
                    .containsEntry("journalStart", facts.journalStart());
        }

        restartOneByAKill();
        restartAll();
        restartAllByAKill();
    }

    @Test
    void shouldSuspendOrderEntryWhileAConsumerDoesNotAcknowledgeAndResumeByItself() {
        final long resting;
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            resting = accept(gateway, order(100)).orderId();
        }
        try (JournalLoad load = new JournalLoad(cluster)) {
            // The load is limited in bytes, because its duration depends on the machine.
            while (!isOrderEntrySuspended() && leader().facts().journalPosition() < LIMIT) {
                load.quote();
            }
            await("order entry to be suspended", this::isOrderEntrySuspended);
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                assertThat(gateway.send(order(101)).reason()).isEqualTo(RejectReason.ORDER_ENTRY_SUSPENDED);
                accept(gateway, TestCommands.cancelOrder(FIRST_ACCOUNT + 1, resting));
                assertThat(leader().housekeepingFacts().diskUsedBytes()).isGreaterThan(LIMIT * 8 / 10);
                assertThat(leader().housekeepingFacts().journalStart()).isZero();

                load.acknowledge("ledger");
                await("order entry to go on", () -> gateway.send(order(102)).reason() == RejectReason.NONE);
            }
        }
        for (int i = 0; i < cluster.size(); i++) {
            final ExchangeNode node = cluster.node(i);
            await("the disk to be ample", () -> !node.housekeepingFacts().scarce());
        }
        cluster.awaitSameJournals();
    }

    @Test
    void shouldReportThatAMemberCannotCatchUpAfterALongAbsence() {
        final int away = (cluster.awaitLeader() + 1) % cluster.size();
        cluster.stop(away);
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (!isLogTrimmed() && leader().facts().servicePosition() < 2L * SEGMENT) {
                load.sendRejected();
                awaitSnapshotThatIsDue();
            }
        }
        await("the log to be trimmed", this::isLogTrimmed);
        errors.expected();
        cluster.start(away);
        final List<String> seen = new ArrayList<>();
        await("the member to say so", () -> {
            seen.addAll(errors.expected());
            return seen.stream().anyMatch(line -> line.contains("this node cannot catch up"));
        });
        trade();
        cluster.stop(away);
        errors.expected();
    }

    /** Waits for any due snapshot. Otherwise the load could grow the log without bound while a slow disk writes it. */
    private void awaitSnapshotThatIsDue() {
        await("the snapshot that is due", () -> {
            final int leader = cluster.awaitLeader();
            final SnapshotList.Snapshot newest = SnapshotList.read(
                            cluster.dataDir(leader).resolve("cluster"))
                    .newest();
            final long snapshotPosition = newest == null ? 0 : newest.logPosition();
            return cluster.node(leader).facts().servicePosition() - snapshotPosition < 2 * SNAPSHOT_LOG_BYTES;
        });
    }

    private void restartOneByAKill() {
        final int follower = (cluster.awaitLeader() + 1) % cluster.size();
        cluster.abort(follower);
        trade();
        cluster.start(follower);
        cluster.awaitSameJournals();
    }

    private void restartAll() {
        cluster.stopAll();
        cluster.startAll();
        cluster.awaitLeader();
        trade();
        cluster.awaitSameJournals();
    }

    private void restartAllByAKill() {
        for (int i = 0; i < cluster.size(); i++) {
            cluster.abort(i);
        }
        cluster.startAll();
        cluster.awaitLeader();
        trade();
        cluster.awaitSameJournals();
    }

    private void trade() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            final long id = accept(gateway, order(100)).orderId();
            accept(gateway, TestCommands.cancelOrder(FIRST_ACCOUNT + 1, id));
        }
    }

    private boolean isOrderEntrySuspended() {
        return leader().facts().retention().orderEntrySuspended();
    }

    private boolean isLogTrimmed() {
        return leader().housekeepingFacts().logStart() > 0;
    }

    private ExchangeNode leader() {
        return cluster.node(cluster.awaitLeader());
    }

    private static TestCommands.Command order(final long price) {
        return TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.SELL, price * ONE, ONE);
    }
}
