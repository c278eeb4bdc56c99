package io.unidatum.exchange.docs;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites links between the files of the manual. Stateless. */
final class Links {
    /** Also matches code, so that link syntax inside code is skipped. */
    private static final Pattern CODE_OR_LINK =
            Pattern.compile("(?s)```.*?```|`[^`]*`|(!?)\\[([^\\]\\[]+)]\\((?![a-z]+:|#)([^)#\\s]+)(#[^)\\s]*)?\\)");

    private Links() {}

    /**
     * Rewrites a page's links to point to the served files. A link to a repository file that is not served is replaced
     * by text that gives the file's path.
     */
    static String toServed(final String markdown, final String source, final Map<String, String> served) {
        return CODE_OR_LINK
                .matcher(markdown)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group(3) == null ? found.group() : link(found, source, served)));
    }

    private static String link(final MatchResult link, final String source, final Map<String, String> served) {
        final String text = link.group(2);
        final String path =
                Path.of(source).resolveSibling(link.group(3)).normalize().toString();
        if (text.equals("API reference")) {
            // The API reference is generated from the OpenAPI file, so the repository has no page to link to.
            return "[" + text + "](" + ApiReference.NAME + ".md)";
        }
        if (!served.containsKey(path)) {
            return text.contains(path) ? text : text + " (`" + path + "` in the source code)";
        }
        return link.group(1) + "[" + text + "](" + served.get(path) + (link.group(4) == null ? "" : link.group(4))
                + ")";
    }

    /** Converts the target of a Markdown link into the address of the HTML page. */
    static String toHtml(final String target) {
        return target.contains(":") ? target : target.replaceFirst("\\.md(#|$)", "$1");
    }
}
