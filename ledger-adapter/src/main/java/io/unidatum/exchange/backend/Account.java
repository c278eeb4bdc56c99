package io.unidatum.exchange.backend;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;

/** An account as the back end sees it. {@code blockId} is null unless the back end's own block is in force. */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record Account(String id, String account, String status, String blockId, String openedAt) {
    static final String QUERY = """
            SELECT external_id, account_id, status, block_id, created_at
            FROM back_end_accounts JOIN accounts USING (account_id)
            """;

    static Account read(final ResultSet row) throws SQLException {
        return new Account(
                row.getString(1),
                row.getString(2),
                AccountStatus.get(row.getShort(3)).name().toLowerCase(Locale.ROOT),
                row.getString(4),
                row.getTimestamp(5).toInstant().toString());
    }

    long number() {
        return Long.parseLong(account);
    }
}
