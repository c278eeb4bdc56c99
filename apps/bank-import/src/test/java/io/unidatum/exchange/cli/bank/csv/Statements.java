package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.List;

/** Reads files in euros. The statements are values of {@code --column}. */
final class Statements {
    static final Asset EUR = new Asset(5, "EUR", 2);

    private Statements() {}

    /** Reads a file with a new header, by the proposed reading. */
    static CsvFile read(final String text, final String... statements) {
        return read(text, KeptReadings.Kept.NONE, columns(statements));
    }

    static CsvFile read(final String text, final KeptReadings.Kept kept, final Corrections corrections) {
        return new CsvFile(Sheet.of(text, EUR), EUR, kept, corrections);
    }

    /** Confirms the reading of a file. */
    static KeptReadings.Kept confirm(final String text, final String... statements) {
        final Proposal proposal = new Proposal(Sheet.of(text, EUR), EUR, KeptReadings.Kept.NONE, columns(statements));
        return new KeptReadings.Kept(proposal.reading(), true);
    }

    static Corrections columns(final String... statements) {
        return new Corrections(List.of(statements), null, null, null);
    }

    static List<PaymentRow> rows(final String text, final String... statements) {
        return read(text, statements).statement().rows();
    }

    static List<String> stops(final String text, final String... statements) {
        return read(text, statements).statement().stops();
    }

    static List<String> outcomes(final String text, final String... statements) {
        return outcomes(read(text, statements));
    }

    /** Returns each row's amount, its problem, or "debit". */
    static List<String> outcomes(final CsvFile file) {
        return file.statement().rows().stream()
                .map(row ->
                        row.isDebit() ? "debit" : row.problem() == null ? Decimal8.format(row.amount()) : row.problem())
                .toList();
    }
}
