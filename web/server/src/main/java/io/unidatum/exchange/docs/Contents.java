package io.unidatum.exchange.docs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The table of contents, grouped by audience as in docs/README.md. Unlisted pages come last. */
record Contents(Map<String, List<Entry>> groups) {
    static final String OVERVIEW = "overview";
    static final String INDEX = "index";

    record Entry(ServedPage page, String title, String summary) {}

    static Contents of(final Map<String, ServedPage> pages) {
        final Map<String, ServedPage> unlisted = new TreeMap<>(pages);
        final Map<String, List<Entry>> groups = new LinkedHashMap<>();
        for (final ServedPage.Row row : unlisted.remove(INDEX).rows()) {
            final ServedPage page = unlisted.remove(Links.toHtml(row.links(0).get(0)));
            if (page != null) {
                groups.computeIfAbsent(heading(row.section()), name -> new ArrayList<>())
                        .add(new Entry(page, row.text(0), row.text(1)));
            }
        }
        groups.put(
                "More",
                unlisted.values().stream()
                        .map(page -> new Entry(page, page.title(), ""))
                        .toList());
        return new Contents(groups);
    }

    private static String heading(final String anchor) {
        return Character.toUpperCase(anchor.charAt(0)) + anchor.substring(1).replace('-', ' ');
    }

    List<ServedPage> pages() {
        return groups.values().stream().flatMap(List::stream).map(Entry::page).toList();
    }

    /** Renders one section per audience, prefixing each link with the given folder. */
    String markdown(final String folder) {
        final StringBuilder text = new StringBuilder();
        groups.forEach((reader, entries) -> {
            text.append("\n## ").append(reader).append('\n');
            for (final Entry entry : entries) {
                text.append("- [%s](%s%s.md)"
                                .formatted(entry.title(), folder, entry.page().name()))
                        .append(entry.summary().isEmpty() ? "" : ": " + entry.summary())
                        .append('\n');
            }
        });
        return text.toString();
    }
}
