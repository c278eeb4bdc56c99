package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.Corrections.Balances;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.ArrayList;
import java.util.List;

/** A CSV file of payments, read by the confirmed reading of its header or by a proposed one. */
public record CsvFile(ReadingReport report, Statement statement) {
    static CsvFile read(final Sheet sheet, final Asset asset, final KeptReading kept, final Corrections corrections) {
        final List<String> stops = new ArrayList<>();
        final Reading reading = new Proposal(sheet, asset, kept).reading(corrections, stops);
        new CurrencyCheck(sheet, reading, asset).problem().ifPresent(stops::add);
        sheet.title().stream()
                .filter(line -> !CustomerReference.accountsIn(String.join("|", line.cells()))
                        .isEmpty())
                .forEach(line -> stops.add("line " + line.number() + " is a payment above the header: move it below"));
        final String amounts =
                sheet.header().line().cell(Math.max(reading.index(Column.AMOUNT), reading.index(Column.CREDIT)));
        sheet.lines().stream()
                .filter(line ->
                        !amounts.isEmpty() && !line.hasData() && line.cells().contains(amounts))
                .forEach(line -> stops.add("line " + line.number() + " is another header: split the file there"));
        final RowReader reader = new RowReader(sheet, reading, asset);
        final List<PaymentRow> rows =
                stops.isEmpty() ? sheet.lines().stream().map(reader::read).toList() : List.of();
        final BalanceCheck.Result balances = new BalanceCheck(sheet, reading, reader).check(rows);
        if (stops.isEmpty()
                && reading.balances() == Balances.CHECK
                && !balances.differences().isEmpty()) {
            stops.add(balances.differences().get(0) + ". A fee, a mark or a status may be misread. If the export leaves"
                    + " rows out, state --balances ignore");
        }
        // The lists decide only whether a row is credited, so a payment's id does not depend on them.
        final String identity = reading.text(Column::identifies) + " " + reading.mark() + " " + reading.order();
        return new CsvFile(
                ReadingReport.of(sheet, reading, kept.isConfirmed() && reading.equals(kept.reading())),
                new Statement(sheet.header().fingerprint(), identity, rows, balances.closing(), stops));
    }
}
