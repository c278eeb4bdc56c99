package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** The readings that operators have confirmed, by header and asset. */
final class KeptReadings {
    private static final String FIND = """
            SELECT meanings, decimal_mark, date_order, balances, asset_id IS NOT DISTINCT FROM ? AS is_confirmed
            FROM desk.column_meanings WHERE layout = ? ORDER BY is_confirmed DESC, change_id DESC LIMIT 1""";
    private static final String KEEP = """
            INSERT INTO desk.column_meanings (layout, asset_id, meanings, decimal_mark, date_order, balances, author)
            VALUES (?, ?, ?, ?, ?, ?, ?)""";

    private KeptReadings() {}

    /** A stored reading. If it is not confirmed for the asset, it is only the basis of a proposal. */
    record Kept(Reading reading, boolean isConfirmed) {
        static final Kept NONE = new Kept(new Reading(new TreeMap<>(), null, null, Balances.CHECK), false);
    }

    static Kept find(final Connection connection, final String layout, final Asset asset) throws SQLException {
        final Kept kept = Sql.find(connection, FIND, KeptReadings::read, asset.id(), layout);
        return kept == null ? Kept.NONE : kept;
    }

    static void keep(
            final Connection connection,
            final String layout,
            final Asset asset,
            final Reading reading,
            final String author)
            throws SQLException {
        Sql.change(
                connection,
                KEEP,
                layout,
                asset.id(),
                reading.text(),
                Objects.toString(reading.mark(), null),
                Objects.toString(reading.order(), null),
                reading.balances().name(),
                author);
    }

    private static Kept read(final ResultSet row) throws SQLException {
        final List<String> statements = List.of(row.getString(1).split(Corrections.SEPARATOR));
        final Reading reading = new Reading(
                Reading.parse(statements, number -> Integer.parseInt(number) - 1),
                row.getString(2) == null ? null : DecimalMark.valueOf(row.getString(2)),
                row.getString(3) == null ? null : DateOrder.valueOf(row.getString(3)),
                Balances.valueOf(row.getString(4)));
        return new Kept(reading, row.getBoolean(5));
    }
}
