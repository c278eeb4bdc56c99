package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.ledger.archive.Repartitioning.Plan;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.postgresql.util.PSQLException;

/**
 * Merges the partitions of archived periods, so that queries need not plan and lock one for each day. A restore
 * separates its periods' partitions again. All other work on the archive therefore sees only the original partitions.
 *
 * @param maxBytes the most table data in a merged partition. Each merge copies the whole partition, and reads its
 *     open orders again while the writer is paused, so this limit bounds both the work and the pause.
 */
record MergedPartitions(MaintenanceSession session, Consumer<String> progress, long maxBytes) {
    private static final long MAX_BYTES = 64L << 20;

    /** Bounds the locks of one merge, and the time for which readers wait while its partitions are dropped. */
    static final int MAX_AT_ONCE = 32;

    private static final String HAS_DEPENDENT_OBJECTS = "2BP01";

    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuu_MM_dd").withZone(ZoneOffset.UTC);

    private static final String CANDIDATES = """
            SELECT p.*, pg_relation_size(to_regclass(name)) AS bytes, NOT EXISTS (
              SELECT FROM archive_periods a
              WHERE a.state <> 'archived' AND a.from_time < p.to_time AND a.to_time > p.from_time) AS is_archived
            FROM partitions p WHERE table_name = ? AND to_time <= (SELECT max(to_time) FROM archive_periods)
            ORDER BY from_time""";

    /** A partition that is itself the result of a merge is not recorded, because it has no files. */
    private static final String RECORD = """
            INSERT INTO merged_partitions SELECT * FROM partitions
            WHERE name = ? AND NOT starts_with(name, table_name || '_until_')""";

    private record Candidate(PartitionBounds bounds, long bytes, boolean isArchived) {}

    MergedPartitions(final MaintenanceSession session, final Consumer<String> progress) {
        this(session, progress, MAX_BYTES);
    }

    /** Merges all neighbouring archived partitions. */
    void merge() throws SQLException, IOException {
        final List<String> obstacles = mergeWhatIsPossible();
        if (!obstacles.isEmpty()) {
            throw new ArchiveException("some archived partitions cannot be merged: " + String.join("; ", obstacles)
                    + ". Make your objects use the whole table instead of a partition");
        }
    }

    /** Works like {@link #merge()}, but returns the operator's objects that prevent a merge. */
    List<String> mergeWhatIsPossible() throws SQLException, IOException {
        final List<String> obstacles = new ArrayList<>();
        for (final Plan plan : Plan.all(session.connection())) {
            try {
                for (List<PartitionBounds> run = nextRun(plan); run.size() > 1; run = nextRun(plan)) {
                    merge(plan, run);
                }
            } catch (final PSQLException ex) {
                if (!HAS_DEPENDENT_OBJECTS.equals(ex.getSQLState())) {
                    throw ex;
                }
                obstacles.add(ex.getServerErrorMessage().getDetail());
            }
        }
        return obstacles;
    }

    /** Gives the periods between two of their bounds their original partitions back. */
    void separate(final Instant from, final Instant to) throws SQLException, IOException {
        for (final Plan plan : Plan.all(session.connection())) {
            final List<PartitionBounds> originals = list("merged_partitions", plan);
            for (final PartitionBounds partition : list("partitions", plan)) {
                separate(
                        plan,
                        partition,
                        originals.stream().filter(partition::contains).toList(),
                        from,
                        to);
            }
        }
    }

    /** Returns the oldest neighbours that can be merged, or fewer than two partitions if there are none. */
    private List<PartitionBounds> nextRun(final Plan plan) throws SQLException {
        final List<Candidate> candidates = Sql.list(
                session.connection(),
                CANDIDATES,
                row -> new Candidate(PartitionBounds.read(row), row.getLong("bytes"), row.getBoolean("is_archived")),
                plan.table());
        final List<PartitionBounds> run = new ArrayList<>();
        long bytes = 0;
        for (final Candidate candidate : candidates) {
            if (!candidate.isArchived || bytes + candidate.bytes > maxBytes || run.size() == MAX_AT_ONCE) {
                if (run.size() > 1) {
                    break;
                }
                run.clear();
                bytes = 0;
            }
            if (candidate.isArchived) {
                run.add(candidate.bounds);
                bytes += candidate.bytes;
            }
        }
        return run;
    }

    private void merge(final Plan plan, final List<PartitionBounds> run) throws SQLException, IOException {
        final PartitionBounds merged = spanning(plan, run);
        progress.accept("merging " + run.size() + " archived partitions into " + merged.name());
        new Repartitioning(session, plan).replace(run, List.of(merged), () -> {
            for (final PartitionBounds partition : run) {
                session.execute(RECORD, partition.name());
            }
        });
    }

    /** Divides a partition into the wanted originals, and one merged partition on either side of them. */
    private void separate(
            final Plan plan,
            final PartitionBounds merged,
            final List<PartitionBounds> originals,
            final Instant from,
            final Instant to)
            throws SQLException, IOException {
        final List<PartitionBounds> earlier = new ArrayList<>();
        final List<PartitionBounds> wanted = new ArrayList<>();
        final List<PartitionBounds> later = new ArrayList<>();
        for (final PartitionBounds original : originals) {
            if (!original.to().isAfter(from)) {
                earlier.add(original);
            } else if (original.to().isAfter(to)) {
                later.add(original);
            } else {
                wanted.add(original);
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        final List<PartitionBounds> fresh = new ArrayList<>(wanted);
        for (final List<PartitionBounds> side : List.of(earlier, later)) {
            if (!side.isEmpty()) {
                fresh.add(spanning(plan, side));
            }
        }
        progress.accept("dividing " + merged.name());
        new Repartitioning(session, plan).replace(List.of(merged), fresh, () -> {
            for (final PartitionBounds partition : wanted) {
                session.execute("DELETE FROM merged_partitions WHERE name = ?", partition.name());
            }
        });
    }

    private List<PartitionBounds> list(final String catalogue, final Plan plan) throws SQLException {
        return Sql.list(
                session.connection(),
                "SELECT * FROM " + catalogue + " WHERE table_name = ? ORDER BY from_time",
                PartitionBounds::read,
                plan.table());
    }

    private static PartitionBounds spanning(final Plan plan, final List<PartitionBounds> neighbours) {
        final Instant to = neighbours.get(neighbours.size() - 1).to();
        return new PartitionBounds(
                plan.table() + "_until_" + DAY.format(to), neighbours.get(0).from(), to);
    }
}
