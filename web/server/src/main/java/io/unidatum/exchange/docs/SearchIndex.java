package io.unidatum.exchange.docs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;

/** Builds the manual's search index, with one entry for each heading and the text below it. Stateless. */
final class SearchIndex {
    /** Only this page's headings are indexed. Its text is long, and what still holds of it is on the other pages. */
    private static final String CHANGELOG = "changelog";

    /** The same holds for this group. Its readers can search the repository, and every visitor loads the index. */
    private static final String CONTRIBUTORS = "Contributors";

    /** The languages of sample programs and messages. They are not indexed, because the text names what they show. */
    private static final Set<String> SAMPLES = Set.of("fix", "java", "json", "python", "sbe", "typescript", "webhook");

    private SearchIndex() {}

    static byte[] of(final Contents contents) throws JsonProcessingException {
        final Set<String> headingsOnly = new HashSet<>(Set.of(CHANGELOG));
        contents.groups()
                .get(CONTRIBUTORS)
                .forEach(entry -> headingsOnly.add(entry.page().name()));
        final List<Map<String, String>> sections = new ArrayList<>();
        for (final ServedPage page : contents.pages()) {
            final Headings headings = new Headings();
            for (Node node = page.parse().getFirstChild(); node != null; node = node.getNext()) {
                if (node instanceof Heading) {
                    final Map<String, String> section = new LinkedHashMap<>();
                    section.put("page", page.name());
                    section.put("name", headings.nameOf(node));
                    section.put("title", Headings.textOf(node));
                    section.put("text", "");
                    sections.add(section);
                } else if (!headingsOnly.contains(page.name()) && !isSample(node)) {
                    final String text = Headings.textOf(node).replaceAll("\\s+", " ");
                    sections.get(sections.size() - 1).merge("text", text, (before, more) -> before + " " + more);
                }
            }
        }
        return new ObjectMapper().writeValueAsBytes(sections);
    }

    private static boolean isSample(final Node node) {
        return node instanceof FencedCodeBlock block && SAMPLES.contains(block.getInfo());
    }
}
