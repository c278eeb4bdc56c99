package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.ops.status.StatusRecords;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PagePoolTest {
    private static final String SESSION = "SELECT pg_backend_pid()";
    private static final String SETTINGS = """
            SELECT concat_ws(' ', pg_backend_pid(), current_setting('statement_timeout'),
              current_setting('synchronous_commit'), current_setting('TimeZone'))""";

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase();
    private final AtomicReference<DataSource> server = new AtomicReference<>(postgres.connections(database));
    private final PagePool pool = new PagePool(server::get);

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void shouldReuseASessionWithoutTheSettingsOfItsLastBorrower() throws SQLException {
        final String before = read(SETTINGS);

        read("SELECT set_config('statement_timeout', '1h', false)");
        new StatusRecords(pool).history();

        assertThat(read(SETTINGS)).isEqualTo(before).contains(" 15s ");
    }

    @Test
    void shouldReplaceASessionThatTheServerHasEnded() throws SQLException {
        final String ended = read(SESSION);

        postgres.execute(database, "SELECT pg_terminate_backend(" + ended + ")");

        await().ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> !read(SESSION).equals(ended));
    }

    @Test
    @Slow
    void shouldLeaveAStandbyAsSoonAsThereIsAPrimary() throws SQLException, IOException {
        try (TestPostgres primary = TestPostgres.own();
                TestPostgres standby = primary.synchronousReplica()) {
            server.set(standby.connections("postgres"));
            assertThat(read("SELECT pg_is_in_recovery()")).isEqualTo("t");

            server.set(primary.connections("postgres"));

            assertThat(read("SELECT pg_is_in_recovery()")).isEqualTo("f");
        }
    }

    @Test
    @Slow
    void shouldSayWhyItCannotConnect() {
        try (PagePool unusable = new PagePool(() -> {
            throw new UserError("the password cannot be read");
        })) {
            assertThatThrownBy(unusable::getConnection).hasMessage("the password cannot be read");
        }
    }

    private String read(final String query) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.find(connection, query, row -> row.getString(1));
        }
    }
}
