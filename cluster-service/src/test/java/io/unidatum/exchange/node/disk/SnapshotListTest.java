package io.unidatum.exchange.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.archive.SnapshotList.Snapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which snapshots are usable for recovery, and when the next one is due. */
class SnapshotListTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);
    private static final int MODULE = -1;

    @TempDir
    Path folder;

    @Test
    void shouldBeEmptyBeforeANodeHasRun() {
        final SnapshotList list = SnapshotList.read(folder);
        assertThat(list.newest()).isNull();
        assertThat(list.secondNewest()).isNull();
        assertThat(list.logRecordingId()).isEqualTo(-1);
    }

    @Test
    void shouldPairRecordingsOfTheSamePosition() {
        try (RecordingLog log = new RecordingLog(folder.toFile(), true)) {
            log.appendTerm(7, 0, 0, 100);
            take(log, 1_000, 11, 10, 200);
            take(log, 2_000, 13, 12, 300);
            // The third snapshot has no service entry yet.
            log.appendSnapshot(15, 0, 0, 3_000, 400, MODULE);
        }
        final SnapshotList list = SnapshotList.read(folder);
        assertThat(list.snapshots())
                .containsExactly(new Snapshot(2_000, 300, 13, 12), new Snapshot(1_000, 200, 11, 10));
        assertThat(list.logRecordingId()).isEqualTo(7);
        assertThat(list.firstTermTime()).isEqualTo(100);
    }

    @Test
    void shouldSkipInvalidatedSnapshots() {
        try (RecordingLog log = new RecordingLog(folder.toFile(), true)) {
            log.appendTerm(7, 0, 0, 100);
            take(log, 1_000, 11, 10, 200);
            take(log, 2_000, 13, 12, 300);
            log.invalidateLatestSnapshot();
        }
        assertThat(SnapshotList.read(folder).snapshots()).containsExactly(new Snapshot(1_000, 200, 11, 10));
    }

    @Test
    void shouldBeDueByAgeOrByTheLogsGrowth() {
        final SnapshotSchedule schedule = new SnapshotSchedule(HOUR, 500, 0);
        final SnapshotList list = new SnapshotList(List.of(new Snapshot(1_000, 5 * HOUR, 1, 0)), 7, HOUR);
        assertThat(schedule.isDue(list, 1_499, 9_999, 6 * HOUR - 1)).isFalse();
        assertThat(schedule.isDue(list, 1_500, 9_999, 5 * HOUR)).isTrue();
        assertThat(schedule.isDue(list, 1_001, 9_999, 6 * HOUR)).isTrue();
        assertThat(schedule.isDue(list, 1_000, 9_999, 9 * HOUR)).isFalse();
        assertThat(new SnapshotSchedule(0, 0, 0).isDue(list, 9_999, 9_999, 99 * HOUR))
                .isFalse();
    }

    @Test
    void shouldCountTheFirstFromTheFirstTermOn() {
        final SnapshotSchedule schedule = new SnapshotSchedule(HOUR, 500, 0);
        final SnapshotList list = new SnapshotList(List.of(), 7, HOUR);
        assertThat(schedule.isDue(list, 96, 9_999, 2 * HOUR - 1)).isFalse();
        assertThat(schedule.isDue(list, 96, 9_999, 2 * HOUR)).isTrue();
        assertThat(schedule.isDue(list, 500, 9_999, HOUR)).isTrue();
        assertThat(schedule.isDue(new SnapshotList(List.of(), -1, 0), 96, 9_999, 99 * HOUR))
                .isFalse();
    }

    @Test
    void shouldBeDueByTheJournalsGrowthButLessOftenForALargeState() {
        final HousekeepingContext ctx = new HousekeepingContext();
        ctx.snapshotJournalBytes = 800;
        final SnapshotList list = new SnapshotList(List.of(new Snapshot(1_000, HOUR, 1, 0)), 7, HOUR);

        assertThat(SnapshotSchedule.regular(ctx, 100).isDue(list, 1_001, 799, HOUR))
                .isFalse();
        assertThat(SnapshotSchedule.regular(ctx, 100).isDue(list, 1_001, 800, HOUR))
                .isTrue();
        assertThat(SnapshotSchedule.regular(ctx, 500).isDue(list, 1_001, 999, HOUR))
                .isFalse();
        assertThat(SnapshotSchedule.regular(ctx, 500).isDue(list, 1_001, 1_000, HOUR))
                .isTrue();
        ctx.snapshotJournalBytes = 0;
        assertThat(SnapshotSchedule.regular(ctx, 500).isDue(list, 1_001, 9_999, HOUR))
                .isFalse();
    }

    @Test
    void shouldKeepAFullPeriodOfTheLogHoweverManySnapshotsAreTaken() {
        final SnapshotList list = new SnapshotList(
                List.of(
                        new Snapshot(1_000, 5 * HOUR, 7, 6),
                        new Snapshot(900, 5 * HOUR - 1, 5, 4),
                        new Snapshot(800, 4 * HOUR, 3, 2),
                        new Snapshot(500, 3 * HOUR, 1, 0)),
                9,
                HOUR);

        assertThat(new SnapshotSchedule(HOUR, 500, 1).keptLogPosition(list)).isEqualTo(800);
        assertThat(new SnapshotSchedule(0, 500, 1).keptLogPosition(list)).isEqualTo(500);
        assertThat(new SnapshotSchedule(3 * HOUR, 501, 1).keptLogPosition(list)).isZero();
        assertThat(new SnapshotSchedule(0, 0, 1).keptLogPosition(list)).isEqualTo(Long.MAX_VALUE);
    }

    private static void take(
            final RecordingLog log, final long position, final long module, final long service, final long time) {
        log.appendSnapshot(service, 0, 0, position, time, 0);
        log.appendSnapshot(module, 0, 0, position, time, MODULE);
    }
}
