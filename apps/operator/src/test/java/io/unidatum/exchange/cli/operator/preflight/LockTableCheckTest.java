package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.testing.Slow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** The server has PostgreSQL's default of 64 locks for each of its 300 connections. */
@Slow
class LockTableCheckTest {
    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldAcceptANewDatabaseAndAnOlderOne() throws SQLException {
        final String database = postgres.createEmptyDatabase();
        assertThat(check(database)).startsWith("OK").contains("no partitions yet");

        postgres.migrate(database, "4");
        assertThat(check(database)).startsWith("OK").contains("a year from now");
    }

    @Test
    void shouldWarnOfADailyPlanAndFailOnceThePartitionsExist() throws SQLException {
        final String database = postgres.createPartitionedDatabase();
        assertThat(check(database)).startsWith("OK      max_locks_per_transaction: 64;");

        postgres.execute(database, "UPDATE partition_plan SET unit = 'day', ahead = 7");
        assertThat(check(database)).startsWith("BEWARE").contains("within a year: raise it to 1024");

        // Only the partitions' records count, and creating them all would take a minute.
        postgres.execute(database, """
                INSERT INTO partitions
                SELECT table_name, day, day + interval '1 day', table_name || day
                FROM partition_plan, generate_series(timestamptz '2020-01-01Z', '2020-12-31Z', '1 day') day""");
        assertThat(check(database)).startsWith("FAILED").contains("64 is too low");
    }

    private String check(final String database) throws SQLException {
        final StringWriter out = new StringWriter();
        try (Connection connection = postgres.connect(database)) {
            new LockTableCheck(new Findings(new PrintWriter(out))).run(connection);
        }
        return out.toString();
    }
}
