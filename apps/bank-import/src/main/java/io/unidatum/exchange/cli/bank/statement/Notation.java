package io.unidatum.exchange.cli.bank.statement;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** Chooses between two ways of writing a file's values: the decimal marks, or the orders of dates. */
final class Notation<T extends Enum<T>> {
    private final T[] both;

    /** For each notation, a value that has no other reading. */
    private final Map<T, String> proofs = new HashMap<>();

    /** A value that has two readings, or null. */
    private String ambiguous;

    /** {@code reader} returns null if a cell is not written in a notation. */
    Notation(
            final T[] both,
            final Sheet sheet,
            final List<Integer> indexes,
            final BiFunction<String, T, Object> reader) {
        this.both = both;
        for (final Line line : sheet.lines()) {
            for (final int index : indexes) {
                final Object one = reader.apply(line.cell(index), both[0]);
                final Object other = reader.apply(line.cell(index), both[1]);
                final String value = Texts.quote(line.cell(index)) + " in line " + line.number();
                if ((one == null) != (other == null)) {
                    proofs.putIfAbsent(both[one == null ? 1 : 0], value);
                } else if (ambiguous == null && !Objects.equals(one, other)) {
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
    T choose(
            final String option,
            final T stated,
            final T kept,
            final boolean isConfirmed,
            final List<String> questions) {
        final T chosen = stated == null ? kept : stated;
        final String contradiction = chosen == null ? null : proofs.get(both[1 - chosen.ordinal()]);
        if (stated != null && contradiction != null) {
            questions.add(contradiction + " contradicts " + option + " " + word(stated));
        }
        if (stated != null || contradiction == null && (kept != null || isConfirmed && ambiguous == null)) {
            return chosen;
        } else if (proofs.size() == 1) {
            return proofs.keySet().iterator().next();
        } else if (ambiguous != null) {
            questions.add(ambiguous + " has two readings: choose with " + option + " " + word(both[0]) + " or "
                    + word(both[1]));
        }
        return null;
    }

    static String word(final Enum<?> choice) {
        return choice == null ? null : choice.name().toLowerCase(Locale.ROOT);
    }
}
