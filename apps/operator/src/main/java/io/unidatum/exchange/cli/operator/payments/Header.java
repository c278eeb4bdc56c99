package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A line read as the headings of the columns.
 *
 * <p>The ids of imported payments depend on the columns that are read. A new heading for a date, an amount, a
 * reference, a text or an account would therefore change the ids of payments that are credited already.
 */
final class Header {
    private static final int MAX_HEADING_LENGTH = 80;
    private static final int STATED_RANK = -1;
    private static final Set<Column> MONEY =
            Set.of(Column.AMOUNT, Column.VALUE, Column.CREDIT, Column.DEBIT, Column.BALANCE);

    /** A heading with a unit, such as {@code Amount (EUR)}, {@code Betrag in €} or {@code amount_usd}. */
    private static final Pattern WITH_UNIT =
            Pattern.compile("(?i)(.+?)[ _(\\[]+(?:(?:in|en) )?([\\p{L}\\p{N}\\p{Sc}]+)[)\\]]?");

    private final Line line;
    private final String asset;
    private final Meanings stated;
    private final Map<Column, List<Match>> columns = new EnumMap<>(Column.class);

    /** {@code unit} is the currency that the heading names, or the asset if it names none. */
    private record Match(int index, int rank, String unit) {}

    Header(final Line line, final String asset, final Meanings stated) {
        this.line = line;
        this.asset = asset;
        this.stated = stated;
        for (int index = 0; index < line.cells().size(); index++) {
            if (isStated(index)) {
                final Column column = stated.byIndex().get(index).column();
                final Matcher parts = withUnit(index);
                add(column, new Match(index, STATED_RANK, parts == null ? asset : parts.group(2)));
            } else if (line.cell(index).length() <= MAX_HEADING_LENGTH) {
                recognise(index);
            }
        }
        final List<Match> values = columns.remove(Column.VALUE);
        if (values != null && !has(Column.AMOUNT) && !has(Column.CREDIT)) {
            columns.put(Column.AMOUNT, values);
        }
    }

    private void recognise(final int index) {
        final Matcher parts = withUnit(index);
        final String key = key(index);
        for (final Column column : Column.values()) {
            final boolean isMoneyWithUnit = parts != null && MONEY.contains(column);
            final int rank = column.rank(isMoneyWithUnit ? Column.key(parts.group(1)) : key);
            if (rank >= 0) {
                add(
                        isOverruled(column) ? Column.IGNORE : column,
                        new Match(index, rank, isMoneyWithUnit ? parts.group(2) : asset));
            }
        }
    }

    /** Whether the operator has named another column for the amounts. */
    private boolean isOverruled(final Column column) {
        return (column == Column.AMOUNT || column == Column.CREDIT)
                && (stated.has(Column.AMOUNT) || stated.has(Column.CREDIT));
    }

    /** Splits a heading into its name and its unit. Returns null if it names no currency. */
    private Matcher withUnit(final int index) {
        if (line.cell(index).length() > MAX_HEADING_LENGTH) {
            return null;
        }
        final Matcher parts = WITH_UNIT.matcher(line.cell(index));
        return parts.matches() && (Currencies.isKnown(parts.group(2)) || asset.equalsIgnoreCase(parts.group(2)))
                ? parts
                : null;
    }

    private void add(final Column column, final Match match) {
        columns.computeIfAbsent(column, absent -> new ArrayList<>()).add(match);
    }

    /** Returns the number of known kinds of column, or 0 if this line names no amount. */
    int score() {
        return (has(Column.AMOUNT) || has(Column.CREDIT)) && line.cells().size() > 1
                ? columns.size() - (has(Column.PAYER) ? 1 : 0)
                : 0;
    }

    /**
     * Says why the header leaves open which amounts are to be credited. Some banks repeat each amount as a credit or a
     * debit, which {@link RowReader} compares with it.
     *
     * @throws UserError if the amounts are in another currency.
     */
    Optional<String> amountProblem() {
        final List<Match> amounts = new ArrayList<>(matches(Column.AMOUNT));
        amounts.addAll(matches(Column.CREDIT));
        if (amounts.isEmpty()) {
            return Optional.of("line " + line.number() + " names no column of amounts: state it with --column"
                    + " HEADING=amount, or with HEADING=credit and HEADING=debit");
        }
        final boolean isRepeated = has(Column.AMOUNT) && has(Column.CREDIT) && has(Column.DEBIT);
        if (amounts.size() > (isRepeated ? 2 : 1)) {
            return Optional.of("line " + line.number() + " has two columns of amounts, "
                    + name(amounts.get(0).index()) + " and "
                    + name(amounts.get(1).index())
                    + ": state the one to credit with --column HEADING=amount");
        }
        if (!Currencies.means(amounts.get(0).unit(), asset)) {
            throw new UserError(
                    "the column " + name(amounts.get(0).index()) + " is not in " + asset + ": name its asset");
        }
        return Optional.empty();
    }

    Line line() {
        return line;
    }

    int width() {
        return line.cells().size();
    }

    boolean has(final Column column) {
        return columns.containsKey(column);
    }

    /** Returns the index of the column that fits best, or -1 if there is none. */
    int index(final Column column) {
        return matches(column).stream()
                .min(Comparator.comparingInt(Match::rank))
                .map(Match::index)
                .orElse(-1);
    }

    /** Returns the index of the column from which the credits are read. */
    int amountIndex() {
        return index(has(Column.AMOUNT) ? Column.AMOUNT : Column.CREDIT);
    }

    /** Returns the {@link Column#key} of a heading. */
    String key(final int index) {
        return Column.key(line.cell(index));
    }

    /** Returns the currency that a heading names, or an empty text. */
    String unit(final int index) {
        final Matcher parts = withUnit(index);
        return parts == null ? "" : parts.group(2);
    }

    List<Integer> indexes(final Column column) {
        return matches(column).stream().map(Match::index).toList();
    }

    /** Returns a column's meaning, or null if it has none. */
    Column meaning(final int index) {
        return columns.keySet().stream()
                .filter(column -> indexes(column).contains(index))
                .findFirst()
                .orElse(null);
    }

    boolean isStated(final int index) {
        return stated.byIndex().containsKey(index);
    }

    /** Returns the words that the operator has stated with a column's meaning. */
    Set<String> words(final int index) {
        return isStated(index) ? stated.byIndex().get(index).words() : Set.of();
    }

    /** Whether a column's values must be examined. A guess at the payer's column vouches for nothing. */
    boolean isUnknown(final int index) {
        final Column meaning = meaning(index);
        return meaning == null || meaning == Column.PAYER && !isStated(index);
    }

    /** Gives a column the meaning that its values show, in place of the meaning of its heading. */
    void infer(final int index, final Column column) {
        columns.values().forEach(matches -> matches.removeIf(match -> match.index() == index));
        columns.values().removeIf(List::isEmpty);
        add(column, new Match(index, Integer.MAX_VALUE, asset));
    }

    /** Says how the columns are understood, such as {@code amount "Betrag", date "Buchungstag"}. */
    String describe() {
        return columns.keySet().stream()
                .filter(column ->
                        !Set.of(Column.BALANCE, Column.PAYER, Column.IGNORE).contains(column))
                .map(column -> column.word() + " \"" + line.cell(index(column)) + "\"")
                .collect(Collectors.joining(", "));
    }

    /** Returns a column's heading in quotation marks, or its number if it has no heading. */
    String name(final int index) {
        return line.cell(index).isEmpty() ? Integer.toString(index + 1) : UnreadableRow.quote(line.cell(index));
    }

    /** Returns the option that states a column's meaning. A heading that a shell would change is given by number. */
    String option(final int index, final String meaning) {
        final String heading = line.cell(index);
        final boolean isPlain = heading.matches("[A-Za-z][A-Za-z0-9 ./()_-]{0,39}")
                && withHeading(heading).size() == 1;
        return "--column \"" + (isPlain ? heading : index + 1) + "=" + meaning + "\"";
    }

    /**
     * Finds a column by its number or its heading.
     *
     * @throws UserError if there is no such column, or more than one.
     */
    int find(final String name) {
        if (name.matches("[1-9][0-9]{0,2}") && Integer.parseInt(name) <= width()) {
            return Integer.parseInt(name) - 1;
        }
        final List<Integer> found = withHeading(name);
        if (found.size() != 1) {
            throw new UserError(
                    "line " + line.number() + " has " + (found.isEmpty() ? "no column " : "several columns ")
                            + UnreadableRow.quote(name) + ": give its number, from 1 to " + width());
        }
        return found.get(0);
    }

    /** Identifies the header, whatever its case, punctuation and delimiter. */
    String fingerprint() {
        final String keys = line.cells().stream().map(Column::key).collect(Collectors.joining("\n"));
        return HexFormat.of().formatHex(Sha256.of(keys.stripTrailing().getBytes(StandardCharsets.UTF_8)));
    }

    private List<Integer> withHeading(final String heading) {
        return IntStream.range(0, width())
                .filter(index -> key(index).equals(Column.key(heading)))
                .boxed()
                .toList();
    }

    private List<Match> matches(final Column column) {
        return columns.getOrDefault(column, List.of());
    }
}
