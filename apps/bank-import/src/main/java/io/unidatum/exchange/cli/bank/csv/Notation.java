package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Texts;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** Chooses between two ways of writing a file's values: the decimal marks, or the orders of dates. Not thread safe. */
final class Notation<T extends Enum<T>> {
    private final String option;
    private final T first;
    private final T second;
    private final BiFunction<String, T, Object> reader;

    /** For each notation, a value that has no other reading. */
    private final Map<T, String> proofs = new HashMap<>();

    /** A value that has two readings, or null. */
    private String ambiguous;

    /** {@code reader} returns null if a cell is not written in a notation. */
    Notation(final String option, final T first, final T second, final BiFunction<String, T, Object> reader) {
        this.option = option;
        this.first = first;
        this.second = second;
        this.reader = reader;
    }

    void examine(final Sheet sheet, final List<Integer> indexes) {
        for (final Line line : sheet.lines()) {
            for (final int index : indexes) {
                final Object one = reader.apply(line.cell(index), first);
                final Object other = reader.apply(line.cell(index), second);
                if (Objects.equals(one, other)) {
                    continue;
                }
                final String value = Texts.quote(line.cell(index)) + " in line " + line.number();
                if (one == null || other == null) {
                    proofs.putIfAbsent(one == null ? second : first, value);
                } else if (ambiguous == null) {
                    ambiguous = value;
                }
            }
        }
    }

    /**
     * Returns the notation to propose, or null if the file needs none or does not show it.
     *
     * @param stated the operator's choice, or null.
     * @param kept the choice in the kept reading, or null.
     * @param questions receives the reason if the values cannot be read.
     */
    T choose(final T stated, final T kept, final boolean isConfirmed, final List<String> questions) {
        if (stated != null) {
            if (contradiction(stated) != null) {
                questions.add(contradiction(stated) + " contradicts " + option + " " + word(stated));
            }
            return stated;
        }
        if (kept != null && contradiction(kept) == null) {
            return kept;
        }
        if (ambiguous == null && isConfirmed && kept == null) {
            return null;
        }
        if (proofs.size() == 1) {
            return proofs.keySet().iterator().next();
        }
        if (ambiguous != null && proofs.isEmpty()) {
            questions.add(
                    ambiguous + " has two readings: choose with " + option + " " + word(first) + " or " + word(second));
        } else if (ambiguous != null) {
            questions.add(ambiguous + " has two readings, because the file has both " + proofs.get(first) + " and "
                    + proofs.get(second) + ": export it again");
        }
        return null;
    }

    static String word(final Enum<?> choice) {
        return choice == null ? null : choice.name().toLowerCase(Locale.ROOT);
    }

    private String contradiction(final T choice) {
        return proofs.get(choice == first ? second : first);
    }
}
