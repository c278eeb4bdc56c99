package io.unidatum.exchange.ledger.migration;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** Tells from the ledger which builds may still be running, since a build stops at an encoding that it lacks. */
public final class StoredEncoding {
    private static final String VERSION =
            "SELECT max((details ->> 'encodingVersion')::int) FROM admin_audit WHERE event = 'EncodingVersionChanged'";

    private StoredEncoding() {}

    /** Returns the last encoding version that the stored events have switched on; 0 if there is none. */
    public static long version(final Connection connection) throws SQLException {
        return Sql.number(connection, VERSION);
    }
}
