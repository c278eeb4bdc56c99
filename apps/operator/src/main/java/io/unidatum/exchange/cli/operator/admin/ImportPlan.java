package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.runtime.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows of a file, grouped by how an import treats them.
 *
 * @param repeated the rows that were credited before.
 * @param unmatched the rows that are left to the operator, each with its problem.
 * @param warnings facts that an operator should look at. None of them stops the import.
 */
record ImportPlan(
        List<Credit> credits,
        List<PaymentRow> repeated,
        List<PaymentRow> unmatched,
        List<PaymentRow> debits,
        List<String> warnings) {
    static final String NOT_MATCHED = "not matched";

    /** A payment to credit, with its deposit id in hex and its text for statements. */
    record Credit(PaymentRow row, String id, String reference) {}

    /** Returns the sum of the credits, in units of 10<sup>-8</sup>. */
    long total() {
        try {
            return credits.stream().mapToLong(credit -> credit.row().amount()).reduce(0, Math::addExact);
        } catch (final ArithmeticException ex) {
            throw new UserError("the payments add up to more than the exchange can hold");
        }
    }

    /** Counts the rows that are not credited now. */
    String others() {
        return repeated.size() + " credited before, " + unmatched.size() + " not matched, "
                + Plural.of(debits.size(), "debit");
    }

    /** Lists every row by its line. The remittance texts are left out, because they name the customers. */
    List<String> details(final AssetView asset) {
        final List<String> lines = new ArrayList<>();
        warnings.forEach(warning -> lines.add(Echo.warning(warning)));
        for (final PaymentRow row : unmatched) {
            final String amount = row.amount() == 0 ? "" : " (" + Echo.amount(row.amount(), asset) + ")";
            lines.add("Not matched: line " + row.line() + amount + ": " + row.problem());
        }
        for (final Credit credit : credits) {
            lines.add("New: line " + credit.row().line() + ": "
                    + Echo.amount(credit.row().amount(), asset) + " to account "
                    + credit.row().account() + " (" + credit.reference() + ")");
        }
        addNumbers(lines, "Credited before", repeated);
        addNumbers(lines, "Debits, left out", debits);
        return lines;
    }

    /** Returns every row with its outcome, in the order of the file. */
    List<ImportReview.Row> rows() {
        return Stream.of(
                        credits.stream().map(credit -> ImportReview.Row.of(credit.row(), "new")),
                        repeated.stream().map(row -> ImportReview.Row.of(row, "credited before")),
                        unmatched.stream().map(row -> ImportReview.Row.of(row, NOT_MATCHED)),
                        debits.stream().map(row -> ImportReview.Row.of(row, "debit")))
                .flatMap(Function.identity())
                .sorted(Comparator.comparingLong(ImportReview.Row::line))
                .toList();
    }

    private static void addNumbers(final List<String> lines, final String title, final List<PaymentRow> rows) {
        if (!rows.isEmpty()) {
            lines.add(title
                    + (rows.size() == 1 ? ": line " : ": lines ")
                    + rows.stream().map(row -> Long.toString(row.line())).collect(Collectors.joining(", ")));
        }
    }
}
