package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.camt.CamtFile;
import io.unidatum.exchange.cli.bank.plan.ImportOrigin;
import io.unidatum.exchange.cli.bank.plan.ImportPlan;
import io.unidatum.exchange.cli.bank.plan.ImportPlanner;
import io.unidatum.exchange.cli.bank.plan.LedgerPayments;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Statement;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A planned import. It describes itself as text for the command line, and as a table for the operators' page. */
public record ImportPreview(BankFile file, ImportOrigin origin, ImportPlan plan, List<String> warnings) {
    private static final int SHOWN_HASH_LENGTH = 16;
    private static final String OWED = """
            SELECT coalesce(sum(available::numeric + held), 0) FROM balances WHERE asset_id = ? AND account_id >= ?""";

    /**
     * Plans an import. The ledger must have caught up with the cluster.
     *
     * @param accounts the status of each of the file's accounts that exists.
     */
    public static ImportPreview of(
            final Connection connection,
            final BankFile file,
            final String label,
            final Map<Long, AccountStatus> accounts)
            throws SQLException {
        final Statement statement = file.statement();
        final ImportOrigin origin = new ImportOrigin(file.hash(), statement.layout(), statement.reading(), label);
        final ImportPlan plan = new ImportPlanner(new LedgerPayments(connection), file.asset(), origin, accounts)
                .plan(statement.rows());
        final List<String> warnings =
                new ArrayList<>(file.camt() == null ? List.of() : file.camt().warnings(connection));
        warnings.addAll(plan.warnings());
        return new ImportPreview(file, origin, plan, warnings);
    }

    /** Returns the reasons why nothing can be credited or confirmed. */
    public List<String> stops() {
        return file.statement().stops();
    }

    /** Keeps the reading for all files with this header and asset, unless it is kept already. */
    public void confirm(final Connection connection, final String author) throws SQLException {
        if (!file.isConfirmed()) {
            file.csv().confirm(connection, author);
        }
    }

    /** Records the file's statements and new payments. Call this before the payments are credited. */
    public void record(final Connection connection, final String author) throws SQLException {
        if (file.camt() != null) {
            file.camt().record(connection);
        }
        new LedgerPayments(connection).record(plan.credits(), origin, author);
    }

    /** Describes the import without making it. */
    public String text() {
        return (plan.credits().isEmpty() ? "Nothing to credit; " + others() : "Would credit " + summary()) + "\n"
                + details();
    }

    public String summary() {
        return Plural.of(plan.credits().size(), "payment") + ", " + file.asset().format(plan.total())
                + " in all, labelled \"" + origin.label() + "\"; " + others();
    }

    /**
     * Lists the warnings and every row. An approval compares and stores this text, so it has nothing that trading
     * changes, and no remittance text.
     */
    public String details() {
        final List<String> lines = new ArrayList<>();
        lines.add("File: SHA-256 " + origin.fileHash().substring(0, SHOWN_HASH_LENGTH) + ", read as "
                + (file.csv() == null ? CamtFile.NAME : file.csv().report().summary()));
        warnings.forEach(warning -> lines.add("Warning: " + warning));
        for (final ImportPlan.Unmatched each : plan.unmatched()) {
            final PaymentRow row = each.row();
            lines.add("Not matched: line " + row.line()
                    + (row.kind() == PaymentRow.Kind.CREDIT
                            ? " (" + file.asset().format(row.amount()) + ")"
                            : "") + ": "
                    + each.reason() + (each.command() == null ? "" : ". If it is due, book it: " + each.command()));
        }
        for (final ImportPlan.Credit credit : plan.credits()) {
            final PaymentRow row = credit.row();
            lines.add("New: line " + row.line() + ": " + file.asset().format(row.amount()) + " to account "
                    + row.account() + " (" + credit.reference() + ")"
                    + (credit.note() == null ? "" : "; " + credit.note()));
        }
        addNumbers(lines, "Credited before", plan.repeated());
        addNumbers(lines, "Debits, left out", plan.debits());
        return String.join("\n", lines);
    }

    /** Returns the reading with a line for each column, or nothing for camt.053. */
    public Optional<String> reading() {
        return Optional.ofNullable(file.csv()).map(csv -> csv.report().text());
    }

    /** Compares the statement's closing balance, if it has one, with the customers' balances after the import. */
    public Optional<String> comparison(final Connection connection) throws SQLException {
        final BigDecimal closing = file.statement().closing();
        if (closing == null) {
            return Optional.empty();
        }
        final BigDecimal owed = Sql.find(
                        connection,
                        OWED,
                        row -> row.getBigDecimal(1),
                        file.asset().id(),
                        ReservedAccounts.FIRST_CUSTOMER)
                .multiply(Decimal8.toBigDecimal(1))
                .add(Decimal8.toBigDecimal(plan.total()));
        final BigDecimal surplus = closing.subtract(owed);
        return Optional.of("Closing balance: " + amount(closing) + ". With the new payments, the books owe"
                + " customers " + amount(owed) + ". This bank account "
                + (surplus.signum() < 0 ? "is " + amount(surplus.negate()) + " short of that" : "covers that"));
    }

    public ImportReview review(final Connection connection, final List<String> stops) throws SQLException {
        final List<String> notes = Stream.concat(
                        warnings.stream().map(warning -> "Warning: " + warning), comparison(connection).stream())
                .toList();
        return new ImportReview(
                file.asset().name(),
                stops,
                file.csv() == null ? null : file.csv().report(),
                notes,
                ImportReview.rows(plan));
    }

    private String others() {
        return plan.repeated().size() + " credited before, " + plan.unmatched().size() + " not matched, "
                + Plural.of(plan.debits().size(), "debit");
    }

    private static void addNumbers(final List<String> lines, final String title, final List<PaymentRow> rows) {
        if (!rows.isEmpty()) {
            lines.add(title
                    + (rows.size() == 1 ? ": line " : ": lines ")
                    + rows.stream().map(row -> Long.toString(row.line())).collect(Collectors.joining(", ")));
        }
    }

    private String amount(final BigDecimal value) {
        return value.stripTrailingZeros().toPlainString() + " " + file.asset().name();
    }
}
