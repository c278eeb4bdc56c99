package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.migration.LedgerMigration;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every object of every schema must work with restores, materialized views and publications. */
@Slow
class SchemaUsersTest {
    private static final TestPostgres.Preparation FILLED = (postgres, database) -> {
        AllSchemas.migrate(postgres, database);
        new GeneratedLedger(postgres.connections(database), 2).addMonths(1, 40);
    };

    private static final String OURS = "nspname !~ '^pg_' AND nspname <> 'information_schema'";

    private static final String VIEWS = """
            SELECT format('CREATE MATERIALIZED VIEW public.copy_%s AS SELECT * FROM %s', c.oid, c.oid::regclass)
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind = 'v' AND\s""" + OURS;

    private static final String FUNCTIONS_WITHOUT_PATH = """
            FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace JOIN pg_language l ON l.oid = prolang
            WHERE prokind <> 'a' AND coalesce(proconfig::text, '') !~ 'search_path=' AND\s""" + OURS;

    private static final String CHANGES = """
            SELECT format(change, c.oid::regclass, a.attname)
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
              JOIN pg_attribute a ON attrelid = c.oid AND attnum = 1,
              unnest(ARRAY['DELETE FROM %s WHERE false', 'UPDATE %s SET %I = DEFAULT WHERE false']) change
            WHERE relkind = 'r' AND\s""" + OURS;

    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldNotDependOnTheSearchPath() throws SQLException {
        try (Connection connection = connect()) {
            assertThat(failures(connection, VIEWS)).isEmpty();

            // PostgreSQL resolves every name in an SQL function when it is defined.
            final String definitions =
                    "SELECT pg_get_functiondef(p.oid) " + FUNCTIONS_WITHOUT_PATH + " AND lanname = 'sql'";
            assertThat(failures(connection, definitions)).isEmpty();

            // It cannot check the others, so they must set a path. This trigger names the schema of both its tables.
            final String others = "SELECT p.oid::regproc " + FUNCTIONS_WITHOUT_PATH + " AND lanname <> 'sql'";
            assertThat(texts(connection, others)).containsExactly("people.erase_notes");
        }
    }

    @Test
    void shouldAllowChangesUnderAPublicationOfAllTables() throws SQLException {
        try (Connection connection = connect()) {
            Sql.execute(connection, "CREATE PUBLICATION everything FOR ALL TABLES");
            // This disables the triggers of the append-only tables, so that those are checked too.
            Sql.execute(connection, "SET session_replication_role = replica");

            assertThat(failures(connection, CHANGES)).isEmpty();
        }
    }

    @Test
    void shouldMigrateALedgerInAnotherSchemaThanPublic() throws SQLException {
        final String database = postgres.createEmptyDatabase();
        postgres.execute(database, "CREATE SCHEMA AUTHORIZATION CURRENT_USER");

        LedgerMigration.run(postgres.connections(database), problem -> {});

        assertThat(postgres.query(database, "SELECT (to_regclass('public.trades') IS NULL)::text"))
                .containsExactly("true");
        assertThat(postgres.query(database, "SELECT count(*) FROM candles_1d")).containsExactly("0");
        assertThat(postgres.query(database, "SELECT * FROM trades_after(0, 0)")).isEmpty();
    }

    private Connection connect() throws SQLException {
        final Connection connection = postgres.connect(postgres.createDatabase(FILLED));
        Sql.execute(connection, "SET search_path = ''");
        Sql.execute(connection, "SELECT public.ensure_partitions(now())");
        return connection;
    }

    /** Runs the statements that a query returns. */
    private static List<String> failures(final Connection connection, final String query) throws SQLException {
        final List<String> statements = texts(connection, query);
        assertThat(statements).isNotEmpty();
        final List<String> failures = new ArrayList<>();
        for (final String sql : statements) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            } catch (final SQLException ex) {
                failures.add(sql + ": " + ex.getMessage());
            }
        }
        return failures;
    }

    private static List<String> texts(final Connection connection, final String query) throws SQLException {
        return Sql.list(connection, query, row -> row.getString(1));
    }
}
