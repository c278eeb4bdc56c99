package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.ledger.migration.LedgerMigration;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** Names the operator's own objects in the database that would keep a ledger adapter from starting. */
record LedgerLayoutCheck(Findings findings) {
    private static final String LEDGER = "ledger";

    void run(final DataSource database) {
        try {
            final List<String> obstacles = LedgerMigration.obstacles(database);
            obstacles.forEach(obstacle -> findings.fail(
                    LEDGER,
                    "it cannot be migrated: " + obstacle
                            + ". See 'exchange manual upgrade#your-objects-in-the-database'"));
            if (obstacles.isEmpty()) {
                findings.ok(LEDGER, "nothing prevents its migration");
            }
        } catch (final SQLException ex) {
            findings.fail(LEDGER, "it is unknown whether it can be migrated: " + ex.getMessage());
        }
    }
}
