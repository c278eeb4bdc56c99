package io.unidatum.exchange.benchmarks.page;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the generated blocks of a hand-written page. A block lies between the lines {@code [begin-NAME]: #} and
 * {@code [end-NAME]: #}. These are link definitions, because the served manual would show an HTML comment as text.
 */
final class MarkedBlocks {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^\\[begin-(\\w+)]: #\n.*?^\\[end-\\1]: #$");

    private MarkedBlocks() {}

    /**
     * Returns the page with each block replaced by the generated one of the same name.
     *
     * @throws IllegalStateException if the two texts do not have the same blocks, which would leave a figure stale.
     */
    static String replace(final String page, final String generated) {
        final Map<String, String> blocks = blocksOf(generated);
        final Set<String> marked = blocksOf(page).keySet();
        if (!marked.equals(blocks.keySet())) {
            throw new IllegalStateException("the page marks the blocks %s, but the generated ones are %s"
                    .formatted(new TreeSet<>(marked), new TreeSet<>(blocks.keySet())));
        }
        return BLOCK.matcher(page).replaceAll(block -> Matcher.quoteReplacement(blocks.get(block.group(1))));
    }

    private static Map<String, String> blocksOf(final String text) {
        final Map<String, String> blocks = new HashMap<>();
        BLOCK.matcher(text).results().forEach(block -> {
            if (blocks.put(block.group(1), block.group()) != null) {
                throw new IllegalStateException("the block " + block.group(1) + " is marked twice");
            }
        });
        return blocks;
    }
}
