package io.unidatum.exchange.cli.operator.payments;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the rows that a bank has booked from those that are pending or have failed. */
record Statuses(Sheet sheet) {
    private static final Set<String> BOOKED = words("booked book posted completed complete settled cleared executed"
            + " processed confirmed received paid success successful ok gebucht");

    private static final Set<String> UNBOOKED = words("disputed progress review awaiting waiting"
            + " pending processing scheduled authorised"
            + " authorized reserved held onhold blocked declined denied rejected failed expired cancelled canceled"
            + " void voided reverted reversed returned refunded recalled vorgemerkt umsatzvorgemerkt storniert");

    /** Banks put these into columns of various names. */
    private static final Set<String> ANYWHERE = Set.of("pending", "vorgemerkt", "umsatz vorgemerkt");

    static boolean isBooked(final String cell) {
        return BOOKED.contains(Column.key(cell));
    }

    static boolean isUnbooked(final String cell) {
        return UNBOOKED.contains(Column.key(cell));
    }

    void requireBooked(final Line line) throws UnreadableRow {
        for (final String cell : line.cells()) {
            if (ANYWHERE.contains(cell.toLowerCase(Locale.ROOT))) {
                throw notBooked(cell);
            }
        }
        for (final int index : columns()) {
            if (!isBooked(index, line.cell(index))) {
                throw notBooked(line.cell(index));
            }
        }
    }

    /** Returns the columns that are read: the best one by its heading, and all that an operator has stated. */
    List<Integer> columns() {
        final Header header = sheet.header();
        return header.indexes(Column.STATUS).stream()
                .filter(index -> header.isStated(index) || index == header.index(Column.STATUS))
                .toList();
    }

    /** Whether a status in a column is known, either as booked or as not booked. */
    boolean isKnown(final int index, final String cell) {
        return isBooked(index, cell)
                || isUnbooked(cell)
                || Stream.of(cell.split("[ _-]+")).anyMatch(Statuses::isUnbooked);
    }

    private boolean isBooked(final int index, final String cell) {
        return Column.key(cell).isEmpty()
                || isBooked(cell)
                || sheet.header().words(index).contains(Column.mark(cell));
    }

    private static UnreadableRow notBooked(final String status) {
        return new UnreadableRow("its status is " + UnreadableRow.quote(status) + ", not booked");
    }

    private static Set<String> words(final String text) {
        return Set.of(text.split(" "));
    }
}
