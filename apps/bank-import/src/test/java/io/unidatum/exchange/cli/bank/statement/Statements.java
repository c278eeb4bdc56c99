package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.protocol.Decimal8;
import java.util.ArrayList;
import java.util.List;

/** Reads files in euros. The statements are values of {@code --column}. */
final class Statements {
    static final Asset EUR = new Asset(5, "EUR", 2);

    private Statements() {}

    /** Reads a file with a new header, by the proposed reading. */
    static CsvFile read(final String text, final String... statements) {
        return read(text, KeptReading.NONE, columns(statements));
    }

    static CsvFile read(final String text, final KeptReading kept, final Corrections corrections) {
        return CsvFile.read(Sheet.of(text, EUR), EUR, kept, corrections);
    }

    /** Confirms the reading of a file. */
    static KeptReading confirm(final String text, final String... statements) {
        final Proposal proposal = new Proposal(Sheet.of(text, EUR), EUR, KeptReading.NONE);
        return new KeptReading(proposal.reading(columns(statements), new ArrayList<>()), true);
    }

    static Corrections columns(final String... statements) {
        final Corrections corrections = new Corrections();
        corrections.columns = List.of(statements);
        return corrections;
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
