package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/** Gives the gateway's tests access to the ledger adapter's mapping of an order to columns. */
public final class OrderCopy {
    /** A temporary table with the mapped columns of {@code orders}. */
    public static final String TABLE = "copied_order";

    private static final String[] NAMES = Stream.concat(
                    OrderColumnWriter.NAMES.stream(), OrderColumnWriter.SPECIAL_NAMES.stream())
            .toArray(String[]::new);

    private final Connection connection;

    public OrderCopy(final Connection connection) throws SQLException {
        this.connection = connection;
        execute("CREATE TEMPORARY TABLE " + TABLE + " AS SELECT " + String.join(", ", NAMES)
                + " FROM orders WITH NO DATA");
    }

    /** Makes an order the table's only row. */
    public void write(final OrderSpec spec, final OrderState state) throws SQLException {
        execute("DELETE FROM " + TABLE);
        final CopyRows rows = new CopyRows(TABLE, NAMES);
        OrderColumnWriter.write(rows.row(), spec, state);
        OrderColumnWriter.writeSpecial(rows, spec, state.triggeredNs());
        rows.copyTo(connection.unwrap(PGConnection.class));
    }

    private void execute(final String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
