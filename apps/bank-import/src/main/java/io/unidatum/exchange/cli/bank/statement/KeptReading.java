package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.Corrections.Balances;
import io.unidatum.exchange.cli.bank.statement.Corrections.DateOrder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** A stored reading. If it is not confirmed for the asset, it is only the basis of a proposal. */
public record KeptReading(Reading reading, boolean isConfirmed) {
    static final KeptReading NONE = new KeptReading(new Reading(new TreeMap<>(), null, null, Balances.CHECK), false);

    private static final String FIND = """
            SELECT meanings, decimal_mark, date_order, balances, asset_id IS NOT NULL FROM desk.column_meanings
            WHERE layout = ? AND (asset_id = ? OR asset_id IS NULL) ORDER BY change_id DESC LIMIT 1""";
    private static final String KEEP = """
            INSERT INTO desk.column_meanings (layout, asset_id, meanings, decimal_mark, date_order, balances, author)
            VALUES (?, ?, ?, upper(?), upper(?), upper(?), ?)""";

    static KeptReading find(final Connection connection, final String layout, final Asset asset) throws SQLException {
        return Objects.requireNonNullElse(Sql.find(connection, FIND, KeptReading::read, layout, asset.id()), NONE);
    }

    /** Keeps a reading for all files with this header and asset. */
    public static void keep(final Connection connection, final BankFile file, final String author) throws SQLException {
        final ReadingReport report = file.csv().report();
        Sql.change(
                connection,
                KEEP,
                file.statement().layout(),
                file.asset().id(),
                report.meanings(),
                report.decimalMark(),
                report.dateOrder(),
                report.balances(),
                author);
    }

    private static KeptReading read(final ResultSet row) throws SQLException {
        final List<String> statements = List.of(row.getString(1).split(Corrections.SEPARATOR));
        final Reading reading = new Reading(
                Reading.parse(statements, number -> Integer.parseInt(number) - 1),
                row.getString(2) == null ? null : DecimalMark.valueOf(row.getString(2)),
                row.getString(3) == null ? null : DateOrder.valueOf(row.getString(3)),
                Balances.valueOf(row.getString(4)));
        return new KeptReading(reading, row.getBoolean(5));
    }
}
