package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.CommandFailedException;
import java.sql.SQLException;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes why a part of a run has failed. */
final class FailureText {
    private static final Logger LOGGER = LoggerFactory.getLogger(FailureText.class);

    private FailureText() {}

    static String describe(final Exception failure) {
        if (failure instanceof SQLException ex) {
            return describeSql(ex);
        }
        if (failure instanceof CommandFailedException ex) {
            return "the cluster did not return its balances (" + ex.failure() + "): is there a leader?";
        }
        if (failure instanceof IllegalStateException) {
            return String.valueOf(failure.getMessage());
        }
        LOGGER.error("event=reconciliation_failed", failure);
        return failure.toString();
    }

    /** A missing table or column means that the ledger adapter has not yet migrated the schema. */
    private static String describeSql(final SQLException ex) {
        final String state = ex.getSQLState();
        if (PSQLState.UNDEFINED_TABLE.getState().equals(state)
                || PSQLState.UNDEFINED_COLUMN.getState().equals(state)) {
            return "PostgreSQL's tables are of another version, "
                    + ex.getMessage().lines().findFirst().orElse("") + ": start this version's ledger adapter first";
        }
        // The connection pool wraps the reason in a timeout.
        return "PostgreSQL: " + (ex.getCause() instanceof SQLException cause ? cause : ex).getMessage();
    }
}
