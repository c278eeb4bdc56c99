package io.unidatum.exchange.cli.page;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Selects entries of the audit log.
 *
 * @param words all of them must occur in an entry as the page shows it, in any order and any case.
 * @param from the first time in epoch milliseconds.
 * @param until the first time that is too late.
 */
record AuditFilter(List<String> words, long from, long until, boolean seesCustomers) {
    static AuditFilter of(final String text, final long from, final long until, final boolean seesCustomers) {
        return new AuditFilter(List.of(fold(text).split("(?U)\\s+")), from, until, seesCustomers);
    }

    /** Returns the entry as this operator may see it, or null if it is not selected. */
    AuditLog.Entry select(final AuditLog.Entry entry) {
        if (entry.time() < from || entry.time() >= until || !hasWords(entry)) {
            return null;
        }
        if (seesCustomers) {
            return entry;
        }
        // A match in the hidden part of an entry would reveal that part.
        final AuditLog.Entry redacted = entry.withoutCustomers();
        return hasWords(redacted) ? redacted : null;
    }

    private boolean hasWords(final AuditLog.Entry entry) {
        final String text = fold(String.join(
                " ",
                entry.second() == null ? entry.person() : entry.person() + ", approved by " + entry.second(),
                entry.done() ? "" : "not done",
                entry.did(),
                entry.reason(),
                Objects.requireNonNullElse(entry.result(), "no outcome")));
        // The page says "market" where a command says "instrument".
        final String reworded = text.replace("instrument", "market");
        return words.stream().allMatch(word -> text.contains(word) || reworded.contains(word));
    }

    private static String fold(final String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }
}
