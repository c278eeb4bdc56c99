package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Statement;
import io.unidatum.exchange.cli.base.UserError;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A CSV file of payments, read by the confirmed reading of its header or by a proposed one. */
public final class CsvFile {
    private final Asset asset;
    private final Reading reading;
    private final ReadingReport report;
    private final Statement statement;

    CsvFile(final Sheet sheet, final Asset asset, final KeptReadings.Kept kept, final Corrections corrections) {
        this.asset = asset;
        final Proposal proposal = new Proposal(sheet, asset, kept, corrections);
        reading = proposal.reading();
        report = ReadingReport.of(sheet, reading, kept.isConfirmed() && reading.equals(kept.reading()));
        final List<String> stops = new ArrayList<>(proposal.questions());
        new CurrencyCheck(sheet, reading, asset).problem().ifPresent(stops::add);
        final String layout = sheet.header().fingerprint();
        if (!stops.isEmpty()) {
            statement = new Statement(layout, reading.identity(), List.of(), null, stops);
            return;
        }
        final RowReader reader = new RowReader(sheet, reading, asset);
        final List<PaymentRow> rows = sheet.lines().stream().map(reader::read).toList();
        final BalanceCheck balances = new BalanceCheck(sheet, reading, reader, rows);
        if (reading.balances() == Balances.CHECK) {
            balances.difference().ifPresent(stops::add);
        }
        statement = new Statement(layout, reading.identity(), rows, balances.closing(), stops);
    }

    /**
     * Reads a file.
     *
     * @throws UserError if the file has no table, or a correction does not fit it.
     */
    public static CsvFile read(
            final Connection connection, final String text, final Asset asset, final Corrections corrections)
            throws SQLException {
        final Sheet sheet = Sheet.of(text, asset);
        return new CsvFile(
                sheet, asset, KeptReadings.find(connection, sheet.header().fingerprint(), asset), corrections);
    }

    public Statement statement() {
        return statement;
    }

    public ReadingReport report() {
        return report;
    }

    /** Keeps the reading for all files with this header and asset. */
    public void confirm(final Connection connection, final String author) throws SQLException {
        KeptReadings.keep(connection, statement.layout(), asset, reading, author);
    }
}
