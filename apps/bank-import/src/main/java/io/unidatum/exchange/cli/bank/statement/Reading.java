package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.Corrections.Balances;
import io.unidatum.exchange.cli.bank.statement.Corrections.DateOrder;
import io.unidatum.exchange.cli.base.UserError;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * How the files with one header are read.
 *
 * @param columns the meaning of each column, by its index from 0.
 * @param mark null if every amount must show its decimal mark.
 * @param order null if every date must show whether the day or the month comes first.
 */
record Reading(SortedMap<Integer, Meaning> columns, DecimalMark mark, DateOrder order, Balances balances) {
    /** Reads statements such as {@code Fee=fee}. {@code indexOf} finds a column by the text before the equals sign. */
    static SortedMap<Integer, Meaning> parse(final List<String> statements, final ToIntFunction<String> indexOf) {
        final SortedMap<Integer, Meaning> stated = new TreeMap<>();
        for (final String statement : statements) {
            if (statement.isBlank()) {
                continue;
            }
            final int sign = statement.lastIndexOf('=');
            if (sign < 0) {
                throw new UserError("--column " + Texts.quote(statement)
                        + " needs a heading or a column's number, an equals sign and a meaning, such as Fee=fee");
            }
            final int index = indexOf.applyAsInt(statement.substring(0, sign).strip());
            final Meaning meaning = Meaning.parse(statement.substring(sign + 1).strip());
            final Meaning former = stated.put(index, meaning);
            if (former != null && !former.equals(meaning)) {
                throw new UserError("column " + (index + 1) + " is given two meanings");
            }
            if (former == null && meaning.column().isSingle() && Collections.frequency(stated.values(), meaning) > 1) {
                throw new UserError(
                        "only one column can mean " + meaning.column().word());
            }
        }
        return stated;
    }

    /** Returns some meanings as {@code --column} takes them, such as {@code 1=date;2=amount;3=direction:k:t}. */
    String text(final Predicate<Column> wanted) {
        return columns.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue().column()))
                .map(entry -> (entry.getKey() + 1) + "=" + entry.getValue().text())
                .collect(Collectors.joining(Corrections.SEPARATOR));
    }

    List<Integer> indexes(final Column... kinds) {
        return columns.keySet().stream()
                .filter(index -> List.of(kinds).contains(columns.get(index).column()))
                .toList();
    }

    /** Returns the index of the first column with a meaning, or -1. */
    int index(final Column column) {
        return indexes(column).stream().findFirst().orElse(-1);
    }

    boolean has(final Column column) {
        return index(column) >= 0;
    }
}
