package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ControlTest {
    @Test
    void shouldKeepARequestToAdoptThatCrossesAStop() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        try (HikariDataSource database = postgres.dataSource(postgres.createDatabase(), 1);
                Connection connection = database.getConnection()) {
            Sql.execute(connection, """
                    INSERT INTO settlement_control (chain, custody_wallets, clearing_wallets, node_height,
                      last_trade_id, stopped_at, stop_reason, resume, resume_sequence)
                    VALUES (1, 1, 1, 0, 0, now(), 'an operator has it compared', 'SHOW', 0)""");

            Control.stop(connection, "a transfer is not in the records");
            assertThat(Control.load(connection).resume()).isEqualTo(Control.Resume.SHOW);

            Control.stayStopped(connection, "1 transfer on chain is not in the records");
            assertThat(Control.load(connection).resume()).isNull();
        }
    }
}
