package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.ColumnReport;
import io.unidatum.exchange.cli.operator.payments.ImportDoubt;
import io.unidatum.exchange.cli.operator.payments.PaymentFile;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a planned import, as text for the command line and as a table for the operators' page. */
record ImportPreview(PaymentFile file, ImportOrigin origin, ImportPlan plan, AssetView asset) {
    private static final int SHOWN_HASH_LENGTH = 16;
    private static final String OWED = """
            SELECT coalesce(sum(available::numeric + held), 0) FROM balances WHERE asset_id = ? AND account_id >= ?""";

    /** Returns the doubts that could change a credit. */
    List<String> stops() {
        return doubts(true).toList();
    }

    /** Returns the reason for a stop, with every column, so that the operator can state their meanings. */
    String stopMessage() {
        return "nothing is credited, because the file may be misread: " + String.join("\nAlso, ", stops()) + "\n"
                + columns();
    }

    /** Describes the import without making it. */
    String text() {
        final String first =
                plan.credits().isEmpty() ? "Nothing to credit; " + plan.others() : "Would credit " + summary();
        return first + "\n" + details();
    }

    String summary() {
        return Plural.of(plan.credits().size(), "payment") + ", " + Echo.amount(plan.total(), asset)
                + " in all, labelled \"" + origin.label() + "\"; " + plan.others();
    }

    /** Lists the warnings and every row. An approval compares this text, so it has nothing that trading changes. */
    String details() {
        final String first = "File: SHA-256 " + origin.fileHash().substring(0, SHOWN_HASH_LENGTH)
                + ", with the columns " + file.headings();
        return Stream.of(Stream.of(first), doubts(false).map(Echo::warning), plan.details(asset).stream())
                .flatMap(Function.identity())
                .collect(Collectors.joining("\n"));
    }

    String columns() {
        return file.columns().stream().map(ColumnReport::text).collect(Collectors.joining("\n"));
    }

    /** Compares the statement's closing balance, if it has one, with the customers' balances after the import. */
    Optional<String> comparison(final Connection connection) throws SQLException {
        if (file.closing() == null) {
            return Optional.empty();
        }
        final BigDecimal owed = Sql.find(
                        connection, OWED, row -> row.getBigDecimal(1), asset.assetId(), ReservedAccounts.FIRST_CUSTOMER)
                .multiply(Decimal8.toBigDecimal(1))
                .add(Decimal8.toBigDecimal(plan.total()));
        final BigDecimal surplus = file.closing().subtract(owed);
        return Optional.of("Closing balance: " + amount(file.closing()) + ". With the new payments, the books owe"
                + " customers " + amount(owed) + ". This bank account "
                + (surplus.signum() < 0 ? "is " + amount(surplus.negate()) + " short of that" : "covers that"));
    }

    ImportReview review(final Optional<String> comparison) {
        final List<String> notes = Stream.of(
                        doubts(false).map(Echo::warning),
                        plan.warnings().stream().map(Echo::warning),
                        comparison.stream())
                .flatMap(Function.identity())
                .toList();
        final List<Integer> doubtful =
                file.doubts().stream().map(doubt -> doubt.column() + 1).toList();
        return new ImportReview(
                stops(), file.columns(), ColumnReport.meanings(), file.hasFixedColumns(), doubtful, notes, plan.rows());
    }

    private Stream<String> doubts(final boolean stopping) {
        final Set<Long> credited =
                plan.credits().stream().map(credit -> credit.row().line()).collect(Collectors.toSet());
        return file.doubts().stream()
                .filter(doubt -> doubt.stops(credited) == stopping)
                .map(ImportDoubt::text);
    }

    private String amount(final BigDecimal value) {
        return value.stripTrailingZeros().toPlainString() + " " + asset.name();
    }
}
