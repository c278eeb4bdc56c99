package io.unidatum.exchange.web;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * The public pages' texts in each language, keyed by their English wording. Immutable.
 *
 * @param byLanguage English comes first.
 */
record Texts(Map<String, Map<String, String>> byLanguage) {
    static final String FILE = "texts.tsv";
    static final String ENGLISH = "en";
    private static final Pattern IN_SCRIPT = Pattern.compile("t`(?<=[\\s(\\[{]t`)([^`]*)`");
    private static final Pattern IN_PAGE = Pattern.compile("\\{\\{([A-Z][^}]*)}}");
    private static final Pattern VALUE = Pattern.compile("\\$\\{[^}]*}");

    /** Reads a table with a column for each language, and a first row that names them. */
    static Texts of(final String table) {
        final List<String[]> rows =
                table.lines().map(row -> row.split("\t", -1)).toList();
        final String[] languages = rows.get(0);
        final Map<String, Map<String, String>> byLanguage = new LinkedHashMap<>();
        for (int column = 0; column < languages.length; column++) {
            final Map<String, String> texts = new LinkedHashMap<>();
            for (final String[] row : rows.subList(1, rows.size())) {
                if (row.length != languages.length) {
                    throw new IllegalStateException(FILE + " needs one column per language in: " + row[0]);
                }
                texts.put(row[0], row[column]);
            }
            byLanguage.put(languages[column], column == 0 ? Map.of() : texts);
        }
        return new Texts(byLanguage);
    }

    /**
     * Finds the translatable texts in a page and its scripts. Interpolated values become numbered placeholders, as in
     * the English column of the table.
     */
    static Set<String> usedIn(final String html, final String scripts) {
        final Set<String> used = new HashSet<>();
        IN_PAGE.matcher(html).results().forEach(found -> used.add(found.group(1)));
        IN_SCRIPT.matcher(scripts).results().forEach(found -> {
            final AtomicInteger next = new AtomicInteger();
            used.add(VALUE.matcher(found.group(1)).replaceAll(value -> "{" + next.getAndIncrement() + "}"));
        });
        return used;
    }

    /** Returns the user's chosen language, or else the best match for Accept-Language. Both arguments may be null. */
    String choose(final String chosen, final String accepted) {
        if (byLanguage.containsKey(chosen)) {
            return chosen;
        }
        // Browsers list languages by descending weight.
        for (final String range : accepted == null ? new String[0] : accepted.split(",")) {
            final String language = range.strip().split("[-;]", -1)[0].toLowerCase(Locale.ROOT);
            if (byLanguage.containsKey(language)) {
                return language;
            }
        }
        return ENGLISH;
    }

    static String direction(final String language) {
        return language.equals("ar") ? "rtl" : "ltr";
    }
}
