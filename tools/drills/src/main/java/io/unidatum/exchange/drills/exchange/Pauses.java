package io.unidatum.exchange.drills.exchange;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Releases paused withdrawals with the operators' commands. */
public final class Pauses {
    private static final String OPEN = "SELECT held_id, detail FROM held_items_open WHERE kind = 'pause'";

    private Pauses() {}

    /** Has two operators release each pause, and returns the number of pauses. */
    public static int release(final RunningExchange exchange, final String reason) throws SQLException {
        final Map<String, String> pauses = new LedgerQueries(exchange).pairs(OPEN);
        for (final String item : pauses.keySet()) {
            for (final String operator : List.of("ann", "ben")) {
                exchange.run(Map.of("SUDO_USER", operator), 0, "admin", "held", "release", item, "--reason", reason);
            }
        }
        return pauses.size();
    }
}
