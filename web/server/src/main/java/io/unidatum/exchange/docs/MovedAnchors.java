package io.unidatum.exchange.docs;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Maps anchors of released manuals to the current location of their content. Immutable. */
final class MovedAnchors {
    private static final String ALL_ROWS = "*";

    private final List<String[]> moves;
    private final Map<String, ServedPage> pages;

    /**
     * Parses a list with an old and a new address on each line. An old anchor of {@code *} redirects the anchors of all
     * table rows that are now on the new page. An old address without an anchor redirects a whole page.
     */
    MovedAnchors(final String list, final Map<String, ServedPage> pages) {
        this.moves = list.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split("\\s+"))
                .toList();
        this.pages = Map.copyOf(pages);
    }

    /** The new address for each page that was removed. */
    Map<String, String> removedPages() {
        final Map<String, String> removed = new TreeMap<>();
        moves.stream().filter(move -> !move[0].contains("#")).forEach(move -> removed.put(move[0], move[1]));
        return removed;
    }

    /** The new address for each old anchor of a page. */
    Map<String, String> from(final ServedPage page) {
        final Map<String, String> moved = new TreeMap<>();
        for (final String[] move : moves) {
            if (move[0].equals(page.name() + "#" + ALL_ROWS) && pages.containsKey(move[1])) {
                pages.get(move[1]).rows().stream()
                        .flatMap(row -> row.codes().stream())
                        .filter(HtmlPage::isAnchor)
                        .forEach(code -> moved.putIfAbsent(code, move[1] + "#" + code));
            } else if (move[0].startsWith(page.name() + "#") && !move[0].endsWith(ALL_ROWS)) {
                moved.put(move[0].substring(page.name().length() + 1), move[1]);
            }
        }
        return moved;
    }
}
