package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A dump holds a lock on every table for hours, and a migration that queued behind it would block all readers. */
@Slow
@Timeout(120)
class MigrationLockTest {
    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldNameTheBlockingSessionAndHoldUpNoReader() throws Exception {
        final String database = postgres.createEmptyDatabase();
        final DataSource source = postgres.connections(database);
        Flyway.configure()
                .dataSource(source)
                .locations("classpath:db/migration")
                .target("150")
                .load()
                .migrate();
        final List<String> problems = new CopyOnWriteArrayList<>();
        final FutureTask<Void> migration =
                new FutureTask<>(() -> Migrations.applyToLedger(source, problems::add), null);

        try (Connection dump = postgres.connect(database);
                Connection reader = postgres.connect(database)) {
            Sql.execute(dump, "SET application_name = pg_dump");
            dump.setAutoCommit(false);
            Sql.execute(dump, "LOCK withdrawals IN ACCESS SHARE MODE");
            final String blocker = "pg_dump (pid " + Sql.number(dump, "SELECT pg_backend_pid()");
            Daemons.start("migration", migration);

            // A reader that queued behind the migration would wait for as long as the dump runs.
            await().pollInSameThread().atMost(Duration.ofSeconds(60)).until(() -> {
                Sql.number(reader, "SELECT count(*) FROM withdrawals");
                return problems.stream().anyMatch(problem -> problem.contains(blocker));
            });
            assertThat(migration).isNotDone();
        }

        migration.get();
        assertThat(postgres.query(database, "SELECT count(reference) FROM withdrawals"))
                .containsExactly("0");
    }
}
