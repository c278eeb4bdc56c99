package io.unidatum.exchange.ledger.archive;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Replaces a period's partitions with tables that hold only the kept rows, which frees their space at once. */
record PartitionSwap(MaintenanceSession session, ArchivePeriod period, List<Partition> partitions) {
    /**
     * Creates the table for the kept rows. Its CHECK constraint lets ATTACH PARTITION skip the validation scan, which
     * would run while the locks are held.
     */
    private static final String CREATE = """
            DROP TABLE IF EXISTS %1$s_kept;
            CREATE TABLE %1$s_kept (LIKE %1$s INCLUDING ALL, CONSTRAINT bounds CHECK (%2$s)) %3$s""";

    private static final String REFRESH = """
            UPDATE %1$s_kept k SET (%2$s) = ROW(o.*) FROM %1$s o
            WHERE o.order_id = k.order_id AND o.last_sequence <> k.last_sequence""";
    private static final String REPLACE = """
            DROP TABLE %1$s;
            ALTER TABLE %1$s_kept RENAME TO %1$s;
            ALTER TABLE %2$s ATTACH PARTITION %1$s %3$s;
            ALTER TABLE %1$s DROP CONSTRAINT bounds""";
    static final String PROTECT = """
            CREATE TRIGGER append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON %s
            FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()""";

    /** Copies the kept rows to the replacement tables, without blocking readers or the writer. */
    void prepare() throws SQLException {
        for (final Partition partition : partitions) {
            session.execute(CREATE.formatted(partition.name(), partition.constraint(), partition.options()));
            for (final String rows : partition.keptRows()) {
                session.execute("INSERT INTO " + partition.name() + "_kept " + rows + " ON CONFLICT DO NOTHING");
            }
            session.execute("ANALYZE " + partition.name() + "_kept");
        }
    }

    /** Swaps all partitions and marks the period as archived, atomically. */
    void commit() throws SQLException, IOException {
        refreshOpenOrders();
        session.transactWithLocks(partitions.stream().map(Partition::name).collect(Collectors.joining(", ")), () -> {
            refreshOpenOrders();
            for (final Partition partition : partitions) {
                session.execute(REPLACE.formatted(partition.name(), partition.parent(), partition.bounds()));
                if (partition.isAppendOnly()) {
                    session.execute(PROTECT.formatted(partition.name()));
                }
            }
            session.execute("UPDATE archive_files SET in_database = false WHERE period_id = ?", period.id());
            period.store(session.connection(), ArchivePeriod.State.ARCHIVED);
        });
    }

    private void refreshOpenOrders() throws SQLException {
        for (final Partition partition : partitions) {
            if (!partition.isAppendOnly()) {
                session.execute(REFRESH.formatted(partition.name(), partition.columns(session.connection())));
            }
        }
    }
}
