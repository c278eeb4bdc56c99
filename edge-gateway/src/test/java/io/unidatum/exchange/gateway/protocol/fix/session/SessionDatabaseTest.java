package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

class SessionDatabaseTest {
    private final TestPostgres postgres = TestPostgres.shared();
    private final String name = postgres.createEmptyDatabase();

    @Test
    void shouldKeepTheIdsOfOlderSessionsAndRecordWhichMessagesExpire() throws SQLException {
        Flyway.configure()
                .dataSource(postgres.connections(name))
                .schemas("fix")
                .locations("classpath:db/fix")
                .target("1")
                .load()
                .migrate();
        postgres.execute(name, """
                INSERT INTO fix.session (service, account_id, comp_id, journal_position, next_out, created_at)
                VALUES ('orders', 7, 'OLD', 1, 10, now() - interval '30 days');
                INSERT INTO fix.note VALUES (1, 'order 42', 'b'), (1, 'list 50', 'l'), (1, 'closed 50', '0');
                INSERT INTO fix.message (session_id, epoch, sequence, content)
                VALUES (1, 1, 4, 'x'), (1, 1, 6, 'y'), (1, 1, 9, 'z')""");

        try (SessionDatabase database = new SessionDatabase(postgres.connections(name))) {
            database.migrate();
            assertThat(postgres.query(name, "SELECT concat_ws(' ', account_id, kind, name, order_id) FROM fix.alias"))
                    .containsExactlyInAnyOrder("7 ORDER b 42", "7 LIST l 50");
            assertThat(database.lastExpired(1, 1)).isEqualTo(3);

            database.forget(2, 7);
            assertThat(database.lastExpired(1, 1)).isEqualTo(6);
            assertThat(database.lastExpired(1, 2)).isZero();
        }
    }
}
