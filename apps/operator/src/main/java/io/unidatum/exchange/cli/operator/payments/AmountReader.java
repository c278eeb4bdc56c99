package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the amounts of one file. An amount such as {@code 1,234} has two readings, so it is read only if the operator
 * has named the decimal mark, or the file's other amounts agree on one.
 */
final class AmountReader {
    private static final int MAX_LENGTH = 60;

    /** The number, and the signs and units on either side of it. */
    private static final Pattern PARTS = Pattern.compile("([^0-9.,]*)([0-9.,](?:[0-9.,'’ ]*[0-9])?)([^0-9]*)");

    private static final Pattern AFFIX = Pattern.compile("[\\p{L}\\p{Sc}]+|\\S");
    private static final Set<String> DEBIT_SIGNS = Set.of("-", "−", "–", "—", "(", ")", "DR", "DB", "D", "S");

    /** Some exports put an apostrophe before a number to keep it from being taken for a formula. */
    private static final Set<String> NEUTRAL_SIGNS = Set.of("+", "CR", "C", "H", "'");

    private final String asset;
    private final Set<DecimalMark> allowed;
    private final Set<DecimalMark> seen = EnumSet.noneOf(DecimalMark.class);

    /**
     * Creates the reader.
     *
     * @param mark the operator's choice, or null.
     * @param cells all of the file's amounts.
     */
    AmountReader(final String asset, final DecimalMark mark, final List<String> cells) {
        this.asset = asset;
        allowed = mark == null ? EnumSet.allOf(DecimalMark.class) : EnumSet.of(mark);
        for (final String cell : cells) {
            final Matcher parts = parts(cell);
            final List<DecimalMark> marks = parts == null ? List.of() : marksOf(parts.group(2));
            if (marks.size() == 1) {
                seen.add(marks.get(0));
            }
        }
    }

    /**
     * Reads a signed amount. An empty cell is zero.
     *
     * @throws UserError if it has two readings.
     */
    BigDecimal read(final String cell, final long line) throws UnreadableRow {
        if (cell.isEmpty() || cell.equals("-")) {
            return BigDecimal.ZERO;
        }
        if (PaymentFile.isInScientificNotation(cell)) {
            return scientific(cell);
        }
        final Matcher parts = parts(cell);
        final List<DecimalMark> marks = parts == null ? List.of() : marksOf(parts.group(2));
        if (marks.isEmpty()) {
            throw notAnAmount(cell);
        }
        final boolean isDebit = isDebit(cell, parts.group(1) + " " + parts.group(3));
        final BigDecimal amount = choose(parts.group(2), marks, line);
        return isDebit ? amount.negate() : amount;
    }

    private BigDecimal choose(final String number, final List<DecimalMark> marks, final long line) {
        final BigDecimal first = marks.get(0).read(number);
        final BigDecimal last = marks.get(marks.size() - 1).read(number);
        if (first.compareTo(last) == 0) {
            return first;
        }
        if (seen.size() == 1) {
            return seen.iterator().next().read(number);
        }
        throw new UserError("line " + line + ": the amount " + number + " is " + plain(first)
                + " with a decimal point, and " + plain(last) + " with a decimal comma: choose with --decimal-mark");
    }

    private boolean isDebit(final String cell, final String affixes) throws UnreadableRow {
        boolean isDebit = false;
        for (final Matcher affix = AFFIX.matcher(affixes); affix.find(); ) {
            final String word = affix.group().toUpperCase(Locale.ROOT);
            if (Currencies.means(word, asset) || NEUTRAL_SIGNS.contains(word)) {
                continue;
            }
            if (!DEBIT_SIGNS.contains(word)) {
                throw Currencies.isKnown(word)
                        ? new UnreadableRow("the amount " + UnreadableRow.quote(cell) + " is not in " + asset)
                        : notAnAmount(cell);
            }
            isDebit = true;
        }
        return isDebit;
    }

    private List<DecimalMark> marksOf(final String number) {
        return allowed.stream().filter(mark -> mark.accepts(number)).toList();
    }

    private static Matcher parts(final String cell) {
        if (cell.length() > MAX_LENGTH) {
            return null;
        }
        final Matcher parts = PARTS.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC));
        return parts.matches() ? parts : null;
    }

    /** Spreadsheets drop digits in this notation, so it counts only if it has them all, down to the units. */
    private static BigDecimal scientific(final String cell) throws UnreadableRow {
        final BigDecimal amount = new BigDecimal(cell.replace(',', '.'));
        if (amount.scale() < 0) {
            throw new UnreadableRow(
                    UnreadableRow.quote(cell) + " may have been rounded by a spreadsheet: write the amount in full");
        }
        return amount;
    }

    private static UnreadableRow notAnAmount(final String cell) {
        return new UnreadableRow(UnreadableRow.quote(cell) + " is not an amount");
    }

    private static String plain(final BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }
}
