package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.BankFile;
import io.unidatum.exchange.cli.bank.statement.CamtFile;
import io.unidatum.exchange.cli.bank.statement.ReadingReport;
import io.unidatum.exchange.cli.bank.statement.Statement;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A planned import. It describes itself as text for the command line, and as a table for the operators' page. */
public record ImportPreview(Connection connection, BankFile file, ImportOrigin origin, ImportPlan plan) {
    private static final int SHOWN_HASH_LENGTH = 16;
    private static final String OWED = """
            SELECT decimal8(1) * (? + coalesce(sum(available::numeric + held), 0))
            FROM balances WHERE asset_id = ? AND account_id >= ?""";

    /**
     * The preview for the operators' page. It names payers, so it is neither stored nor logged.
     *
     * @param stops the reasons why nothing can be credited.
     * @param reading null for camt.053.
     */
    public record Review(
            String asset, List<String> stops, ReadingReport reading, List<String> notes, List<ImportPlan.Row> rows) {}

    /** Plans an import. The ledger must have caught up with the cluster. */
    public static ImportPreview of(final Connection connection, final BankFile file, final String label)
            throws SQLException {
        final Statement statement = file.statement();
        final ImportOrigin origin = new ImportOrigin(file.hash(), statement.layout(), statement.reading(), label);
        final ImportPlan plan =
                new ImportPlanner(new LedgerPayments(connection), file.asset(), origin).plan(statement.rows());
        if (file.camt() != null) {
            plan.warnings().addAll(0, file.camt().warnings(connection));
        }
        return new ImportPreview(connection, file, origin, plan);
    }

    /** Records the file's statements and new payments. Call this before the payments are credited. */
    public void record(final String author) throws SQLException {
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

    /** Lists every row. An approval compares and stores this text, so it has no balance and no remittance text. */
    public String details() {
        final List<String> lines = new ArrayList<>();
        lines.add("File: SHA-256 " + origin.fileHash().substring(0, SHOWN_HASH_LENGTH) + ", read as "
                + (file.csv() == null ? CamtFile.NAME : file.csv().report().summary()));
        plan.warnings().forEach(warning -> lines.add("Warning: " + warning));
        for (final ImportPlan.Row row : plan.rows(ImportPlan.UNMATCHED)) {
            final String amount = row.command() == null ? "" : " (" + amount(row.amount()) + ")";
            final String advice = row.command() == null ? "" : ". If it is due, book it: " + row.command();
            lines.add("Not matched: line " + row.line() + amount + ": " + row.remark() + advice);
        }
        final Iterator<ImportPlan.Credit> credits = plan.credits().iterator();
        for (final ImportPlan.Row row : plan.rows(ImportPlan.NEW)) {
            lines.add("New: line " + row.line() + ": " + amount(row.amount()) + " to account " + row.account() + " ("
                    + credits.next().reference() + ")" + (row.remark() == null ? "" : "; " + row.remark()));
        }
        addNumbers(lines, "Credited before", plan.rows(ImportPlan.REPEATED));
        addNumbers(lines, "Debits, left out", plan.rows(ImportPlan.DEBIT));
        return String.join("\n", lines);
    }

    /** Compares the statement's closing balance, if it has one, with the customers' balances after the import. */
    public Optional<String> comparison() throws SQLException {
        final BigDecimal closing = file.statement().closing();
        if (closing == null) {
            return Optional.empty();
        }
        final BigDecimal owed = Sql.find(
                connection,
                OWED,
                row -> row.getBigDecimal(1),
                plan.total(),
                file.asset().id(),
                ReservedAccounts.FIRST_CUSTOMER);
        final BigDecimal lack = owed.subtract(closing);
        return Optional.of("Closing balance: " + amount(closing) + ". With the new payments, the books owe"
                + " customers " + amount(owed) + ". This bank account "
                + (lack.signum() > 0 ? "is " + amount(lack) + " short of that" : "covers that"));
    }

    public Review review(final List<String> stops) throws SQLException {
        final List<String> notes = Stream.concat(
                        plan.warnings().stream().map(warning -> "Warning: " + warning), comparison().stream())
                .toList();
        final ReadingReport reading = file.csv() == null ? null : file.csv().report();
        return new Review(file.asset().name(), stops, reading, notes, plan.rows());
    }

    private String others() {
        return plan.rows(ImportPlan.REPEATED).size() + " credited before, "
                + plan.rows(ImportPlan.UNMATCHED).size() + " not matched, "
                + Plural.of(plan.rows(ImportPlan.DEBIT).size(), "debit");
    }

    private static void addNumbers(final List<String> lines, final String title, final List<ImportPlan.Row> rows) {
        if (!rows.isEmpty()) {
            lines.add(title
                    + (rows.size() == 1 ? ": line " : ": lines ")
                    + rows.stream().map(row -> Long.toString(row.line())).collect(Collectors.joining(", ")));
        }
    }

    private String amount(final BigDecimal value) {
        return amount(value.stripTrailingZeros().toPlainString());
    }

    private String amount(final String value) {
        return value + " " + file.asset().name();
    }
}
