package io.unidatum.exchange.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Converts the tables of the errors page (codes, status, retry, meaning) into a machine-readable catalogue. Stateless.
 */
final class ErrorCatalogue {
    private static final Set<String> RETRIES = Set.of("no", "later", "same_key", "check_first");

    private ErrorCatalogue() {}

    /**
     * One error code.
     *
     * @param api the anchor of the section that lists it.
     * @param status the HTTP status, or null if it has none.
     */
    record Entry(String code, String api, Integer status, String retry, String meaning, String documentation) {}

    static List<Entry> of(final ServedPage errors) {
        final List<Entry> entries = new ArrayList<>();
        for (final ServedPage.Row row : errors.rows()) {
            final Integer status = row.text(1).isEmpty() ? null : Integer.valueOf(row.text(1));
            final String retry = row.text(2).isEmpty() ? "no" : row.text(2);
            if (!RETRIES.contains(retry)) {
                throw new IllegalArgumentException("errors.md, " + row.text(0) + ": retry must be one of " + RETRIES);
            }
            for (final String code : row.codes()) {
                // Only the first row with a given code has an anchor. Later rows link to their section instead.
                final boolean isFirst =
                        entries.stream().noneMatch(entry -> entry.code().equals(code));
                final String address = "/docs/errors#" + (isFirst ? code : row.section());
                entries.add(new Entry(code, row.section(), status, retry, row.text(3), address));
            }
        }
        return entries;
    }
}
