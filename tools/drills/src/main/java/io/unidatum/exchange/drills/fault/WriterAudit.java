package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.LedgerQueries;
import java.sql.SQLException;
import java.util.List;

/**
 * Uses triggers to record which ledger adapter writes to the ledger and settlement tables, since the rows do not
 * identify their writer. Only committed writes are recorded.
 */
final class WriterAudit {
    /** Every ledger batch updates the first table. Settlement writes the others before and after each transfer. */
    private static final List<String> TABLES =
            List.of("journal_position", "settlement_batches", "settlement_transfers", "settlement_wallets");

    private static final String FUNCTION = """
        CREATE TABLE IF NOT EXISTS drill_writers (writer text NOT NULL, at timestamptz NOT NULL);
        CREATE OR REPLACE FUNCTION drill_note_writer() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
          INSERT INTO drill_writers VALUES (current_setting('application_name'), clock_timestamp());
          RETURN NULL;
        END $$;
        """;
    private static final String TRIGGER = """
        DROP TRIGGER IF EXISTS drill_note_writer ON %1$s;
        CREATE TRIGGER drill_note_writer AFTER INSERT OR UPDATE ON %1$s
          FOR EACH ROW EXECUTE FUNCTION drill_note_writer();
        """;
    private static final String IN_THIS_TERM =
            "SELECT count(*) FROM drill_writers, ledger_term WHERE at > promoted_at AND writer ";

    private final LedgerQueries database;

    WriterAudit(final LedgerQueries database) {
        this.database = database;
    }

    /** Installs the triggers. */
    void begin() throws SQLException {
        database.execute(FUNCTION);
        for (final String table : TABLES) {
            database.execute(TRIGGER.formatted(table));
        }
    }

    /** Returns the unique application name of the most recently promoted adapter. */
    String active() throws SQLException {
        return database.text("SELECT holder FROM ledger_term");
    }

    /** The number of rows that the active adapter has written since it was promoted. */
    long ofActive() throws SQLException {
        return database.number(IN_THIS_TERM + "= holder");
    }

    /** Returns the number of rows that other processes have written since the active adapter was promoted. */
    long ofOthers() throws SQLException {
        return database.number(IN_THIS_TERM + "<> holder");
    }
}
