package io.unidatum.exchange.cli.bank.statement;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marks and statuses that banks commonly use. They propose a reading, and never cause a credit. */
final class Vocabulary {
    /** Each mark of credits, with the mark of debits that goes with it. */
    private static final List<List<String>> PAIRS = Stream.of(("c/d cr/dr crdt/dbit credit/debit in/out"
                            + " incoming/outgoing deposit/withdrawal h/s haben/soll eingang/ausgang bij/af +/-")
                    .split(" "))
            .map(pair -> List.of(pair.split("/")))
            .toList();

    private static final List<String> BOOKED = Texts.keys("booked, book, posted, completed, complete, settled, cleared,"
            + " executed, processed, confirmed, paid, success, successful, ok, gebucht, umsatz gebucht");

    private static final List<String> PENDING = Texts.keys("pending, vorgemerkt, umsatz vorgemerkt");

    private Vocabulary() {}

    static boolean isMark(final String cell) {
        return !directions(Set.of(Meaning.word(cell))).words().isEmpty();
    }

    static boolean isStatus(final String cell) {
        return BOOKED.contains(Texts.key(cell))
                || isPending(cell)
                || isReturned(cell)
                || cell.matches("(?i)failed|rejected");
    }

    static boolean isReturned(final String cell) {
        return cell.matches("(?i)returned|reversed|reverted|recalled|refunded");
    }

    static boolean isPending(final String cell) {
        return PENDING.contains(Texts.key(cell));
    }

    /** Proposes the marks among some words, each with its opposite. */
    static Meaning directions(final Set<String> words) {
        final List<List<String>> pairs = PAIRS.stream()
                .filter(pair -> !Collections.disjoint(pair, words))
                .toList();
        return new Meaning(
                Column.DIRECTION,
                pairs.stream().map(pair -> pair.get(0)).collect(Collectors.toSet()),
                pairs.stream().map(pair -> pair.get(1)).collect(Collectors.toSet()));
    }

    /** Proposes the booked statuses among some words. Some banks give a status only to rows that are not booked. */
    static Meaning statuses(final Set<String> words) {
        final Set<String> booked = words.stream().filter(BOOKED::contains).collect(Collectors.toSet());
        final boolean isEmptyBooked = booked.isEmpty() && words.contains(Meaning.EMPTY);
        return new Meaning(Column.STATUS, isEmptyBooked ? Set.of(Meaning.EMPTY) : booked, null);
    }
}
