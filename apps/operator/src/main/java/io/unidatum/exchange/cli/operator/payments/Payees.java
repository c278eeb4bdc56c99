package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the account that a row is for, by the customer's reference in any of its cells, or by its account column. */
final class Payees {
    /** A spreadsheet may have grouped the digits, or added decimals. */
    private static final Pattern ACCOUNT =
            Pattern.compile("[#']?([0-9]{1,18}|[1-9][0-9]{0,2}(?:[,. '’][0-9]{3}){1,5})(?:[.,]0{1,2})?");

    private final Sheet sheet;

    Payees(final Sheet sheet) {
        this.sheet = sheet;
        final Header header = sheet.header();
        if (!header.isStated(header.index(Column.ACCOUNT)) && isBankAccount()) {
            header.indexes(Column.ACCOUNT).forEach(index -> header.infer(index, Column.IGNORE));
        }
    }

    long accountOf(final Line line) throws UnreadableRow {
        final Set<Long> quoted = quotedIn(line);
        if (quoted.size() > 1) {
            throw new UnreadableRow("it has the references of several accounts: " + quoted);
        }
        final String cell = sheet.cell(Column.ACCOUNT, line);
        final long named = number(cell);
        if (!quoted.isEmpty()) {
            final long account = quoted.iterator().next();
            if (named != 0 && named != account) {
                throw new UnreadableRow("it names account " + named + ", but has the reference of account " + account);
            }
            return account;
        }
        if (named != 0) {
            return named;
        }
        if (line.cells().stream().anyMatch(CustomerReference::isAttemptedIn)) {
            throw new UnreadableRow("the customer's reference is mistyped");
        }
        throw new UnreadableRow(
                cell.isEmpty() || sheet.header().has(Column.TEXT)
                        ? "it has no customer's reference"
                        : UnreadableRow.quote(cell) + " is not an account number");
    }

    /**
     * Whether the account column has the number of the bank account that the statement is for. It could equal a
     * customer's number, who would then get every payment without a reference.
     */
    private boolean isBankAccount() {
        final List<Long> numbers = sheet.lines().stream()
                .map(line -> number(sheet.cell(Column.ACCOUNT, line)))
                .filter(number -> number != 0)
                .distinct()
                .toList();
        return numbers.size() == 1
                && sheet.lines().stream()
                        .filter(line -> number(sheet.cell(Column.ACCOUNT, line)) != 0)
                        .anyMatch(line -> quotedIn(line).stream().anyMatch(account -> !numbers.contains(account)));
    }

    /** A reference may continue in the next column of the remittance text, but not in any other. */
    Set<Long> quotedIn(final Line line) {
        return CustomerReference.accountsIn(
                String.join(" ", sheet.cells(Column.TEXT, line)) + "|" + String.join("|", line.cells()));
    }

    private static long number(final String cell) {
        final Matcher account = ACCOUNT.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC));
        return account.matches() ? Long.parseLong(account.group(1).replaceAll("[^0-9]", "")) : 0;
    }
}
