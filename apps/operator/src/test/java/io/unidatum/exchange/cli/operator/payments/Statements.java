package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.protocol.Decimal8;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads files in euros as a first import would. The statements are values of {@code --column}. */
final class Statements {
    private Statements() {}

    static PaymentFile read(final byte[] content, final PaymentFile.Format format) {
        return PaymentSource.open(content, format).read(Meanings.NONE);
    }

    static PaymentFile read(final String text, final String... statements) {
        final PaymentSource source =
                PaymentSource.open(text.getBytes(StandardCharsets.UTF_8), new PaymentFile.Format("EUR", 2, null, null));
        return source.read(source.state(Meanings.NONE, List.of(statements)));
    }

    /** Returns each row's amount, its problem, or "debit". */
    static List<String> outcomes(final String text, final String... statements) {
        return read(text, statements).rows().stream()
                .map(row ->
                        row.isDebit() ? "debit" : row.problem() == null ? Decimal8.format(row.amount()) : row.problem())
                .toList();
    }

    static List<String> stops(final String text, final String... statements) {
        return doubts(read(text, statements), true);
    }

    static List<String> warnings(final String text, final String... statements) {
        return doubts(read(text, statements), false);
    }

    private static List<String> doubts(final PaymentFile file, final boolean stopping) {
        final Set<Long> credited = file.rows().stream()
                .filter(row -> row.amount() > 0 && row.problem() == null)
                .map(PaymentRow::line)
                .collect(Collectors.toSet());
        return file.doubts().stream()
                .filter(doubt -> doubt.stops(credited) == stopping)
                .map(ImportDoubt::text)
                .toList();
    }
}
