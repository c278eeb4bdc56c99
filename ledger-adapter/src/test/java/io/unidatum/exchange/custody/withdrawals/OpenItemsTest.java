package io.unidatum.exchange.custody.withdrawals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.TermEndedException;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class OpenItemsTest {
    private static final long POLL_MS = 100;
    private static final Database.Work<List<String>> STEP = connection -> List.of("ran");

    @Test
    void shouldRunAStepOnlyWhileAWithdrawalIsOpenAndOnlyBehindTheFence() throws SQLException {
        final DataSource source =
                TestPostgres.shared().connections(TestPostgres.shared().createDatabase());
        final Database active = new Database(source);
        final Database deposed = new Database(source, Term.of(-1));
        final OpenItems open = new OpenItems(OpenItems.WITHDRAWALS, POLL_MS);
        assertThat(open.list(deposed, 0, STEP)).isEmpty();

        active.change(connection -> Sql.execute(connection, """
                INSERT INTO assets VALUES (1, 'DEC', 1, now());
                INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, state, requested_at,
                    requested_sequence, request_id, actor)
                VALUES (1, 1000, 1, 1, 0, 'x', 1, now(), 1, gen_random_uuid(), 1)"""));
        assertThat(open.list(active, 1, STEP)).isEmpty();
        assertThat(open.list(active, POLL_MS, STEP)).containsExactly("ran");
        assertThatThrownBy(() -> open.list(deposed, POLL_MS, STEP)).isInstanceOf(TermEndedException.class);

        active.change(connection -> Sql.execute(connection, "UPDATE withdrawals SET state = 2"));
        assertThat(open.list(active, 2 * POLL_MS, STEP)).isEmpty();
    }
}
