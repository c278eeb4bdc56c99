package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

/** Tests the removal of expired devices, which runs at every log-in. */
@Slow
class DeviceExpiryTest {
    private static final String DEVICES = """
            INSERT INTO device SELECT sha256(int4send(n)), 1, now() - n % 2 * interval '401 days'
            FROM generate_series(1, ?) n ON CONFLICT DO NOTHING;
            ANALYZE device""";

    @Test
    void shouldForgetExpiredDevicesWithoutReadingAll() throws SQLException {
        final DataSource source =
                TestPostgres.shared().connections(TestPostgres.shared().createEmptyDatabase());
        Flyway.configure()
                .dataSource(source)
                .schemas("people")
                .locations("classpath:db/people")
                .load()
                .migrate();
        try (Connection connection = source.getConnection()) {
            Sql.execute(
                    connection, "SET search_path = people; INSERT INTO person (email, email_key) VALUES ('a', 'a')");
            Sql.execute(connection, DEVICES, 20);
            Devices.forgetExpired(connection);
            assertThat(Sql.list(
                            connection,
                            "SELECT used_at > now() - interval '1 day' FROM device",
                            row -> row.getBoolean(1)))
                    .hasSize(10)
                    .containsOnly(true);

            Sql.execute(connection, DEVICES, 20_000);
            assertThat(RowsRead.by(connection, () -> Devices.forgetExpired(connection)))
                    .isLessThan(1_000);
        }
    }
}
