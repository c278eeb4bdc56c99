package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * A transfer within a firm.
 *
 * @param amount the amount transferred, in units of 10<sup>-8</sup>.
 * @param timeNs the cluster time, in ns.
 */
public record TransferRow(long id, long from, long to, String asset, long amount, long timeNs) {
    /** Reads a firm's transfers in a span, with one extra row if there is a further page. */
    static List<TransferRow> read(final Connection connection, final long master, final Span span) throws SQLException {
        return AccountTable.TRANSFERS
                .page(connection, "r.*, a.name", List.of(master), span)
                .list(TransferRow::of);
    }

    /** Reads a row of {@code transfers} that is joined with {@code assets}. */
    public static TransferRow of(final ResultSet row) throws SQLException {
        return new TransferRow(
                row.getLong("transfer_id"),
                row.getLong("from_account"),
                row.getLong("to_account"),
                row.getString("name"),
                row.getLong("amount"),
                OrderRows.epochNs(row, "transferred_at"));
    }

    public ObjectNode toJson() {
        return Json.object()
                .put("transfer_id", Long.toString(id))
                .put("from_account", Long.toUnsignedString(from))
                .put("to_account", Long.toUnsignedString(to))
                .put("asset", asset)
                .put("amount", Amounts.text(amount))
                .put("time", Times.text(timeNs));
    }
}
