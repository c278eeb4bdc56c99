package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;

/** Alert cases for PostgreSQL's standbys, its WAL archive, its ids, and the etcd on which its failover depends. */
final class PostgresCases {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SWITCH_WAL = "SELECT pg_create_restore_point('drill'), pg_switch_wal()";

    /** Really using this many transaction ids would take days. A vacuum computes the true age again. */
    private static final String AGE_DATABASE = """
            UPDATE pg_database
            SET datfrozenxid = (pg_current_xact_id()::text::bigint - 1100000000 + 4294967296)::text::xid
            WHERE datname = current_database()""";

    private static final String VACUUMS = "SELECT count(*) FROM pg_stat_activity WHERE backend_type ^@ 'autovacuum'";

    private ExternalProgram etcd;

    private PostgresCases() {}

    static AlarmCase abandonedSlot() {
        return AlarmCase.when(
                        "no standby uses a replication slot",
                        target -> execute(target, "SELECT pg_create_physical_replication_slot('lost', true)"),
                        "PostgresStandbyMissing")
                .follow(
                        "If it is gone for good, drop its slot",
                        target -> execute(target, "SELECT pg_drop_replication_slot('lost')"));
    }

    static AlarmCase unreachableWalArchive() {
        return AlarmCase.when(
                        "the folder of the WAL archive is missing",
                        PostgresCases::enableArchiving,
                        "WalArchivingFailing")
                .follow("make the repository reachable", target -> {
                    Files.createDirectory(walArchive(target));
                    // Without a new segment, the archiver would try again only after a minute.
                    execute(target, SWITCH_WAL);
                });
    }

    static AlarmCase unfrozenDatabase() {
        return AlarmCase.when(
                        "autovacuum has been off for a billion transactions",
                        PostgresCases::ageDatabase,
                        "PostgresWraparoundAtRisk")
                .follow("Switch `autovacuum` on, and run `VACUUM` in the oldest database", target -> {
                    execute(target, "ALTER SYSTEM RESET autovacuum");
                    execute(target, "SELECT pg_reload_conf()");
                    execute(target, "VACUUM");
                });
    }

    static AlarmCase deadEtcd() {
        final PostgresCases cases = new PostgresCases();
        return AlarmCase.when(
                        "kill -9 of etcd",
                        target -> {
                            cases.startEtcd(target);
                            cases.etcd.kill();
                        },
                        "PostgresFailoverAtRisk")
                .follow("start `etcd` or `patroni` on that host", target -> cases.etcd.begin())
                .needs(AlarmTestExchange.Need.ETCD);
    }

    private static void ageDatabase(final AlarmTestExchange target) throws SQLException {
        execute(target, "ALTER SYSTEM SET autovacuum = off");
        execute(target, "SELECT pg_reload_conf()");
        Await.until("autovacuum has stopped", TIMEOUT, () -> {
            try {
                return new LedgerQueries(target.exchange()).number(VACUUMS) == 0;
            } catch (final SQLException ex) {
                return false;
            }
        });
        execute(target, AGE_DATABASE);
    }

    /** Each segment overwrites the previous one, so that the archive stays small for the rest of the drill. */
    private static void enableArchiving(final AlarmTestExchange target) throws SQLException {
        execute(target, "ALTER SYSTEM SET archive_mode = on");
        execute(target, "ALTER SYSTEM SET archive_command = 'cp %p \"" + walArchive(target) + "/segment\"'");
        target.killOnly("postgres");
        target.heal();
        Await.until("PostgreSQL accepts connections", TIMEOUT, () -> {
            try {
                execute(target, SWITCH_WAL);
                return true;
            } catch (final SQLException ex) {
                return false;
            }
        });
    }

    private void startEtcd(final AlarmTestExchange target) throws IOException {
        final String address = ExternalProgram.freeAddress();
        etcd = new ExternalProgram(
                target,
                "etcd",
                "etcd",
                "--data-dir=" + target.newFolder("etcd"),
                "--listen-client-urls=http://" + address,
                "--advertise-client-urls=http://" + address,
                "--listen-peer-urls=http://" + ExternalProgram.freeAddress());
        target.begin(etcd);
        target.prometheus().watch("etcd", address);
        target.prometheus().awaitResult("etcd_server_has_leader == 1");
    }

    private static Path walArchive(final AlarmTestExchange target) {
        return target.exchange().dataFolder().resolve("wal-archive");
    }

    static void execute(final AlarmTestExchange target, final String sql) throws SQLException {
        new LedgerQueries(target.exchange()).execute(sql);
    }
}
