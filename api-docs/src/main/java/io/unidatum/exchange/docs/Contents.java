package io.unidatum.exchange.docs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The table of contents, grouped by audience as in the README's table. Unlisted pages come last. */
record Contents(Map<String, List<Entry>> groups) {
    static final String OVERVIEW = "overview";

    record Entry(Page page, String title, String summary) {}

    static Contents of(final Map<String, Page> pages) {
        final Map<String, Page> unlisted = new TreeMap<>(pages);
        final Map<String, List<Entry>> groups = new LinkedHashMap<>();
        String reader = "";
        for (final Page.Row row : pages.get(OVERVIEW).rows()) {
            if (row.section().equals("documentation") && !row.links(1).isEmpty()) {
                reader = row.text(0).isEmpty() ? reader : row.text(0);
                final Page page = unlisted.remove(Links.toHtml(row.links(1).get(0)));
                if (page != null) {
                    groups.computeIfAbsent(reader, name -> new ArrayList<>())
                            .add(new Entry(page, row.text(1), row.text(2)));
                }
            }
        }
        groups.put(
                "More",
                unlisted.values().stream()
                        .map(page -> new Entry(page, page.title(), ""))
                        .toList());
        return new Contents(groups);
    }

    List<Page> pages() {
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
