package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Texts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marks and statuses that banks commonly use. They serve only to propose the lists of a reading. */
final class Vocabulary {
    /** Each mark of credits, with the mark of debits that goes with it. */
    private static final Map<String, String> PAIRS = Map.ofEntries(
            Map.entry("c", "d"),
            Map.entry("cr", "dr"),
            Map.entry("crdt", "dbit"),
            Map.entry("credit", "debit"),
            Map.entry("in", "out"),
            Map.entry("incoming", "outgoing"),
            Map.entry("deposit", "withdrawal"),
            Map.entry("h", "s"),
            Map.entry("haben", "soll"),
            Map.entry("eingang", "ausgang"),
            Map.entry("gutschrift", "lastschrift"),
            Map.entry("bij", "af"),
            Map.entry("+", "-"));

    private static final List<String> OTHER_DEBITS =
            Texts.keys("db, debet, sent, send, payout, expense, outbound, belastung");

    private static final List<String> BOOKED = Texts.keys("booked, book, posted, completed, complete, settled, cleared,"
            + " executed, processed, confirmed, paid, success, successful, ok, gebucht, umsatz gebucht");

    private static final List<String> PENDING = Texts.keys("pending, vorgemerkt, umsatz vorgemerkt");

    private static final List<String> FAILED = Texts.keys("processing, scheduled, authorised, authorized, reserved,"
            + " held, on hold, declined, denied, rejected, failed, expired, cancelled, canceled, void, voided,"
            + " reverted, reversed, returned, refunded, recalled, storniert");

    private Vocabulary() {}

    static boolean isMark(final String cell) {
        return PAIRS.containsKey(Meaning.word(cell)) || isDebit(Meaning.word(cell));
    }

    static boolean isStatus(final String cell) {
        return BOOKED.contains(Meaning.word(cell)) || isUnbooked(Meaning.word(cell));
    }

    static boolean isUnbooked(final String word) {
        return PENDING.contains(word) || FAILED.contains(word);
    }

    static boolean isPending(final String cell) {
        return PENDING.contains(Texts.key(cell));
    }

    /** Proposes the marks among some words, each with its opposite. */
    static Meaning directions(final Set<String> words) {
        final Set<String> credits = new HashSet<>();
        final Set<String> debits = words.stream().filter(Vocabulary::isDebit).collect(Collectors.toSet());
        PAIRS.forEach((credit, debit) -> {
            if (words.contains(credit) || words.contains(debit)) {
                credits.add(credit);
                debits.add(debit);
            }
        });
        return new Meaning(Column.DIRECTION, credits, debits);
    }

    /** Proposes marks from the kinds of transaction. A kind such as "ACH_DEBIT" contains the mark of a debit. */
    static Meaning directionsOfKinds(final Set<String> cells) {
        final Map<Boolean, Set<String>> kinds = cells.stream()
                .collect(Collectors.partitioningBy(
                        cell -> Stream.of(cell.split("[ _]+"))
                                .map(Meaning::word)
                                .anyMatch(Vocabulary::isDebit),
                        Collectors.mapping(Meaning::word, Collectors.toSet())));
        kinds.get(false).removeAll(kinds.get(true));
        return new Meaning(Column.DIRECTION, kinds.get(false), kinds.get(true));
    }

    /** Proposes the booked statuses among some words. Some banks give a status only to rows that are not booked. */
    static Meaning statuses(final Set<String> words) {
        final Set<String> booked = words.stream().filter(BOOKED::contains).collect(Collectors.toSet());
        final boolean isEmptyBooked = booked.isEmpty() && words.contains(Meaning.EMPTY);
        return new Meaning(Column.STATUS, isEmptyBooked ? Set.of(Meaning.EMPTY) : booked, null);
    }

    private static boolean isDebit(final String word) {
        return PAIRS.containsValue(word) || OTHER_DEBITS.contains(word);
    }
}
