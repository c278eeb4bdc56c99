package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Replaces neighbouring partitions of one table with others that hold the same rows. The rows are copied while readers
 * and the writer continue, and one short transaction then exchanges the partitions. An interruption changes nothing.
 */
record Repartitioning(MaintenanceSession session, Plan plan) {
    /** Finds the copies that an interrupted attempt has left. */
    private static final String LEFTOVERS = """
            SELECT oid::regclass::text FROM pg_class
            WHERE relname ~ ('^' || ? || '_(before|(until_)?\\d{4}_\\d\\d_\\d\\d)_kept$')
              AND relkind = 'r' AND NOT relispartition AND pg_table_is_visible(oid)""";

    /** The CHECK constraint lets ATTACH PARTITION skip its scan, which would run while the locks are held. */
    private static final String COPY = """
            CREATE TABLE %1$s_kept (LIKE %2$s INCLUDING ALL, PRIMARY KEY (%3$s), CONSTRAINT bounds CHECK (%4$s)) %5$s;
            INSERT INTO %1$s_kept SELECT * FROM %2$s WHERE %4$s ORDER BY %3$s;
            ANALYZE %1$s_kept""";

    /** The writer changes only open orders. */
    private static final String REFRESH = """
            UPDATE %1$s_kept k SET (%4$s) = ROW(o.*) FROM (SELECT * FROM %2$s WHERE %3$s) o
            WHERE k.status <= 2 AND o.order_id = k.order_id AND o.last_sequence <> k.last_sequence""";

    private static final String ATTACH = """
            ALTER TABLE %1$s_kept RENAME TO %1$s;
            ALTER TABLE %2$s ATTACH PARTITION %1$s %3$s;
            ALTER TABLE %1$s DROP CONSTRAINT bounds""";

    /**
     * A row of {@code partition_plan}.
     *
     * @param parent the table's current name, which the switch to the compact layout may have changed.
     */
    record Plan(String table, String parent, String timeColumn, String key, String options, boolean isAppendOnly) {
        private static final String ALL = """
                SELECT table_name, stored_table(table_name), time_column, key_columns, options, append_only
                FROM partition_plan ORDER BY table_name""";

        static List<Plan> all(final Connection connection) throws SQLException {
            return Sql.list(
                    connection,
                    ALL,
                    row -> new Plan(
                            row.getString(1),
                            row.getString(2),
                            row.getString(3),
                            row.getString(4),
                            row.getString(5),
                            row.getBoolean(6)));
        }
    }

    /**
     * Replaces partitions, and their rows of {@code partitions}.
     *
     * @param bookkeeping further work of the transaction that exchanges the partitions. It runs before the exchange.
     */
    void replace(
            final List<PartitionBounds> old,
            final List<PartitionBounds> fresh,
            final MaintenanceSession.Work bookkeeping)
            throws SQLException, IOException {
        for (final String leftover : Sql.list(session.connection(), LEFTOVERS, row -> row.getString(1), plan.table)) {
            session.execute("DROP TABLE " + leftover);
        }
        for (final PartitionBounds partition : fresh) {
            session.execute(COPY.formatted(
                    partition.name(), plan.parent, plan.key, partition.condition(plan.timeColumn), plan.options));
        }
        final String oldNames = old.stream().map(PartitionBounds::name).collect(Collectors.joining(", "));
        // The ledger's time has passed these partitions, so the numbers of their rows no longer change.
        if (rows(old, "") != rows(fresh, "_kept")) {
            throw new ArchiveException("the copies of " + oldNames + " lack rows, so nothing was changed");
        }
        session.awaitOlderTransactions();
        refreshOpenOrders(fresh);
        session.transactWithLocks(oldNames, () -> {
            refreshOpenOrders(fresh);
            bookkeeping.run();
            session.execute("DROP TABLE " + oldNames);
            for (final PartitionBounds partition : old) {
                session.execute("DELETE FROM partitions WHERE name = ?", partition.name());
            }
            for (final PartitionBounds partition : fresh) {
                attach(partition);
            }
        });
    }

    private void refreshOpenOrders(final List<PartitionBounds> fresh) throws SQLException {
        if (plan.isAppendOnly) {
            return;
        }
        final String columns = Partition.columnsOf(session.connection(), plan.parent);
        for (final PartitionBounds partition : fresh) {
            session.execute(
                    REFRESH.formatted(partition.name(), plan.parent, partition.condition(plan.timeColumn), columns));
        }
    }

    private long rows(final List<PartitionBounds> partitions, final String suffix) throws SQLException {
        long rows = 0;
        for (final PartitionBounds partition : partitions) {
            rows += Sql.number(session.connection(), "SELECT count(*) FROM " + partition.name() + suffix);
        }
        return rows;
    }

    private void attach(final PartitionBounds partition) throws SQLException {
        session.execute(ATTACH.formatted(partition.name(), plan.parent, partition.clause()));
        if (plan.isAppendOnly) {
            session.execute(PartitionSwap.PROTECT.formatted(partition.name()));
        }
        session.execute(
                "INSERT INTO partitions VALUES (?, ?::timestamptz, ?::timestamptz, ?)",
                plan.table,
                partition.fromText(),
                partition.to().toString(),
                partition.name());
    }
}
