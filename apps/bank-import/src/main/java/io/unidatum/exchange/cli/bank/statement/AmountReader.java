package io.unidatum.exchange.cli.bank.statement;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads signed amounts, which may have a currency and a mark such as DR. */
final class AmountReader {
    /** The form in which spreadsheets save a number after dropping digits of it. */
    static final Pattern SCIENTIFIC = Pattern.compile("-?[0-9](?:[.,][0-9]{1,20})?[eE][-+][0-9]{1,2}");

    private static final int MAX_LENGTH = 60;

    /** The number, and the signs and units on either side of it. */
    private static final Pattern PARTS = Pattern.compile("([^0-9.,]*)([0-9.,](?:[0-9.,'’ ]*[0-9])?)([^0-9]*)");

    private static final Pattern AFFIX = Pattern.compile("[\\p{L}\\p{Sc}]+|\\S");
    private static final Set<String> DEBIT_SIGNS = Set.of("-", "−", "–", "—", "(", ")", "DR", "DB", "D", "S");

    /** Some exports put an apostrophe before a number to keep it from being taken for a formula. */
    private static final Set<String> NEUTRAL_SIGNS = Set.of("+", "CR", "C", "H", "'");

    private AmountReader() {}

    /** Reads an amount. An empty cell is zero. Without a mark, the amount must have only one reading. */
    static BigDecimal read(final String cell, final DecimalMark mark, final Asset asset) throws UnreadableRow {
        if (cell.isEmpty() || cell.equals("-")) {
            return BigDecimal.ZERO;
        }
        if (SCIENTIFIC.matcher(cell).matches()) {
            return scientific(cell);
        }
        final Matcher parts = PARTS.matcher(Texts.plain(cell));
        if (cell.length() > MAX_LENGTH || !parts.matches()) {
            throw notAnAmount(cell);
        }
        final List<BigDecimal> amounts = Stream.of(DecimalMark.values())
                .filter(each -> (mark == null || each == mark) && each.accepts(parts.group(2)))
                .map(each -> each.read(parts.group(2)))
                .distinct()
                .toList();
        if (amounts.size() != 1) {
            throw notAnAmount(cell);
        }
        final boolean isDebit = isDebit(cell, parts.group(1) + " " + parts.group(3), asset.name());
        return isDebit ? amounts.get(0).negate() : amounts.get(0);
    }

    /** Returns null instead of failing, and for a blank cell. */
    static BigDecimal number(final String cell, final DecimalMark mark, final Asset asset) {
        try {
            return Line.isBlank(cell) ? null : read(cell, mark, asset);
        } catch (final UnreadableRow ex) {
            return null;
        }
    }

    /** Whether a cell looks like a negative amount, in any currency and notation. */
    static boolean looksNegative(final String cell) {
        return cell.matches("\\D{0,4}[-−(]\\D{0,4}[0-9].*|[0-9][0-9.,' ]*(?:-|DR)");
    }

    private static boolean isDebit(final String cell, final String affixes, final String asset) throws UnreadableRow {
        boolean isDebit = false;
        for (final Matcher affix = AFFIX.matcher(affixes); affix.find(); ) {
            final String word = affix.group().toUpperCase(Locale.ROOT);
            if (Currencies.means(word, asset) || NEUTRAL_SIGNS.contains(word)) {
                continue;
            }
            if (!DEBIT_SIGNS.contains(word)) {
                throw Currencies.isKnown(word)
                        ? new UnreadableRow("the amount " + Texts.quote(cell) + " is not in " + asset)
                        : notAnAmount(cell);
            }
            isDebit = true;
        }
        return isDebit;
    }

    /** Spreadsheets drop digits in this notation, so it counts only if it has them all, down to the units. */
    private static BigDecimal scientific(final String cell) throws UnreadableRow {
        final BigDecimal amount = new BigDecimal(cell.replace(',', '.'));
        if (amount.scale() < 0) {
            throw new UnreadableRow(
                    Texts.quote(cell) + " may have been rounded by a spreadsheet: write the amount in full");
        }
        return amount;
    }

    private static UnreadableRow notAnAmount(final String cell) {
        return new UnreadableRow(Texts.quote(cell) + " is not an amount");
    }
}
