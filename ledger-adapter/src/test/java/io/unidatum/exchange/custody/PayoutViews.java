package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** Helpers that read a customer's withdrawals and apply operators' decisions to held ones. */
public record PayoutViews(DataSource dataSource, long account) {
    /** A withdrawal as the API lists it. */
    public Map<String, Object> withdrawal(final long id) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            final FundsQueries.WithdrawalFilter filter =
                    new FundsQueries.WithdrawalFilter(account, id - 1, id + 1, null, null, 1);
            return FundsQueries.withdrawals(connection, filter, List.of()).get(0);
        }
    }

    /** Has two operators decide on a held withdrawal. */
    public void decide(final long id, final HeldItem.State decision) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            final long held = Sql.number(
                    connection,
                    "SELECT held_id FROM held_items WHERE kind = 'withdrawal' AND item = ?",
                    Long.toString(id));
            HeldDecisions.decide(connection, held, decision, "ann", "checked");
            HeldDecisions.decide(connection, held, decision, "ben", "checked");
        }
    }
}
