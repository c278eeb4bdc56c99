package io.unidatum.exchange.gateway.core.history;

import java.sql.Connection;
import java.sql.SQLException;

/** Reads the bank details that operators have set for an asset. Stateless. */
final class DepositInstructions {
    private static final String TEXT =
            "SELECT text FROM deposit_instructions JOIN assets USING (asset_id) WHERE name = ?";

    private DepositInstructions() {}

    /** Returns null if there are none. */
    static String of(final Connection connection, final String asset) throws SQLException {
        return new BoundQuery(connection, TEXT).with(asset).first(row -> row.getString(1), null);
    }
}
