package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The meanings that an operator has stated for the columns of one header. They override the headings.
 *
 * @param byIndex the meaning of each stated column, by its index from 0.
 */
public record Meanings(SortedMap<Integer, Meaning> byIndex) {
    public static final Meanings NONE = new Meanings(new TreeMap<>());

    /** Separates the statements in {@link #text()}. */
    public static final String SEPARATOR = ";";

    private static final Pattern STATEMENT = Pattern.compile("(?s)(.*)=\\s*(\\p{L}+)\\s*(?::(.*))?");

    /** A file has only one column of each of these kinds. */
    private static final Set<Column> SINGLE = Set.of(
            Column.AMOUNT,
            Column.CREDIT,
            Column.DEBIT,
            Column.BALANCE,
            Column.DATE,
            Column.REFERENCE,
            Column.ACCOUNT,
            Column.PAYER);

    /**
     * The meaning of one column.
     *
     * @param words the marks of a credit in a column of directions, or the statuses of a booked payment.
     */
    record Meaning(Column column, Set<String> words) {
        String text() {
            return column.word() + (words.isEmpty() ? "" : ":" + String.join(",", new TreeSet<>(words)));
        }
    }

    /** Reads the result of {@link #text()}. */
    public static Meanings parse(final String text) {
        return NONE.with(List.of(text.split(SEPARATOR)), statement -> Integer.parseInt(statement) - 1);
    }

    /** Returns the meanings by column number, such as {@code 3=amount;5=direction:k}. */
    public String text() {
        return byIndex.entrySet().stream()
                .map(entry -> (entry.getKey() + 1) + "=" + entry.getValue().text())
                .collect(Collectors.joining(SEPARATOR));
    }

    /**
     * Adds statements such as {@code Fee=fee} or {@code 5=direction:K}.
     *
     * @param indexOf finds a column by the text before the equals sign.
     * @throws UserError if a statement is malformed, or contradicts another.
     */
    Meanings with(final List<String> statements, final Function<String, Integer> indexOf) {
        final SortedMap<Integer, Meaning> added = new TreeMap<>();
        for (final String statement : statements) {
            if (statement.isBlank()) {
                continue;
            }
            final Matcher parts = STATEMENT.matcher(statement.strip());
            if (!parts.matches()) {
                throw new UserError("--column " + UnreadableRow.quote(statement)
                        + " needs a heading or a column's number, an equals sign and a meaning, such as Fee=fee");
            }
            final int index = indexOf.apply(parts.group(1).strip());
            final Meaning meaning = meaning(parts.group(2), parts.group(3));
            if (!meaning.equals(added.getOrDefault(index, meaning))) {
                throw new UserError("column " + (index + 1) + " is given two meanings");
            }
            if (added.entrySet().stream()
                    .anyMatch(other -> other.getKey() != index && clash(other.getValue(), meaning))) {
                throw new UserError(
                        "only one column can mean " + meaning.column().word());
            }
            added.put(index, meaning);
        }
        final SortedMap<Integer, Meaning> all = new TreeMap<>(byIndex);
        all.values().removeIf(kept -> added.values().stream().anyMatch(meaning -> clash(kept, meaning)));
        all.putAll(added);
        return new Meanings(all);
    }

    /** Returns only the meanings of amounts. Before 0.6.0, operators had to rename those headings instead. */
    public Meanings amountsOnly() {
        final SortedMap<Integer, Meaning> amounts = new TreeMap<>(byIndex);
        amounts.values().removeIf(meaning -> !Set.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT)
                .contains(meaning.column()));
        return new Meanings(amounts);
    }

    boolean has(final Column column) {
        return byIndex.values().stream().anyMatch(meaning -> meaning.column() == column);
    }

    private static boolean clash(final Meaning first, final Meaning second) {
        return first.column() == second.column() && SINGLE.contains(first.column());
    }

    private static Meaning meaning(final String name, final String list) {
        final Column column = Column.named(name)
                .orElseThrow(() -> new UserError(
                        UnreadableRow.quote(name) + " is not a meaning: choose " + String.join(", ", Column.words())));
        final Set<String> words = Stream.of(Objects.toString(list, "").split(","))
                .map(word -> Column.mark(word.strip()))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        if (!words.isEmpty() && column != Column.DIRECTION && column != Column.STATUS) {
            throw new UserError("only the meanings direction and status take words after a colon");
        }
        if (column == Column.STATUS && words.stream().anyMatch(Statuses::isUnbooked)) {
            throw new UserError("after status:, list the statuses of booked payments, and not those of the others");
        }
        return new Meaning(column, words);
    }
}
