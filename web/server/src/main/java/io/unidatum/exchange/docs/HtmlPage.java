package io.unidatum.exchange.docs;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.AttributeProvider;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders a manual page as HTML with a navigation sidebar. Stateless. */
final class HtmlPage {
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(ServedPage.EXTENSIONS)
            .escapeHtml(true)
            .attributeProviderFactory(context -> new Attributes())
            .build();

    private static final String FRAME = """
            <!doctype html>
            <html lang="en" data-theme="system">
            <head>
              <meta charset="utf-8">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              <meta name="color-scheme" content="dark light">
              <title>%s: Unidatum Exchange</title>
              <link rel="icon" href="../page/docs/icon.svg">
              <link rel="stylesheet" href="../page/docs/theme.css">
              <link rel="stylesheet" href="docs.css">
              <link rel="alternate" type="text/markdown" href="%s.md">
              <script type="module" src="docs.js"></script>
            </head>
            <body>
              <a class="skip" href="#text">Skip to the text</a>
              <header>
                <a class="home brand" href="./"><img src="../page/docs/icon.svg" alt="">Unidatum Exchange</a>
                <search hidden><label>Search <input id="search" type="search" autocomplete="off"></label>
                  <ul id="found" aria-label="Found" hidden></ul></search>
              </header>
              <nav aria-label="Pages">
            %s    <a href="%s.md">This page as Markdown</a>
              </nav>
              <main id="text">
            %s  </main>
            </body>
            </html>
            """;

    private HtmlPage() {}

    static String of(final ServedPage page, final Contents contents) {
        // An empty header cell labels nothing, so render it as a data cell.
        final String text = RENDERER.render(page.parse()).replace("<th></th>", "<td></td>");
        return FRAME.formatted(escape(page.title()), page.name(), navigation(page, contents), page.name(), text);
    }

    /**
     * Returns whether a code span in a row's first cell gets an anchor. Error codes, numbers, alert names and setting
     * names do.
     */
    private static boolean isAnchor(final String code) {
        return code.matches("[A-Z]\\w+|-?\\d+");
    }

    private static String navigation(final ServedPage current, final Contents contents) {
        final StringBuilder html = new StringBuilder();
        contents.groups().forEach((reader, entries) -> {
            html.append("    <strong>").append(escape(reader)).append("</strong>\n    <ul>\n");
            for (final Contents.Entry entry : entries) {
                final boolean isCurrent = entry.page().equals(current);
                html.append("      <li><a href=\"%s\"%s>%s</a>%s</li>\n"
                        .formatted(
                                entry.page().name(),
                                isCurrent ? " aria-current=\"page\"" : "",
                                escape(entry.title()),
                                isCurrent ? sections(current) : ""));
            }
            html.append("    </ul>\n");
        });
        return html.toString();
    }

    private static String sections(final ServedPage page) {
        final StringBuilder html = new StringBuilder("<ul>\n");
        final Headings headings = new Headings();
        for (Node node = page.parse().getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading) {
                final String name = headings.nameOf(heading);
                if (heading.getLevel() == 2) {
                    html.append("        <li><a href=\"#%s\">%s</a></li>\n"
                            .formatted(name, escape(Headings.textOf(heading))));
                }
            }
        }
        return html.append("      </ul>").toString();
    }

    private static String escape(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    /** Adds anchors to headings, alerts and codes, and rewrites links from Markdown files to HTML pages. */
    private static final class Attributes implements AttributeProvider {
        private final Headings headings = new Headings();
        private final Set<String> rows = new HashSet<>();

        @Override
        public void setAttributes(final Node node, final String tagName, final Map<String, String> attributes) {
            if (node instanceof Heading) {
                attributes.put("id", headings.nameOf(node));
            } else if (node instanceof TableRow && node.getFirstChild().getFirstChild() instanceof Code code) {
                name(code, attributes);
            } else if (node instanceof Code code
                    && node.getParent() instanceof TableCell cell
                    && cell.getPrevious() == null) {
                name(code, attributes);
            } else if (node instanceof Link link) {
                attributes.put("href", Links.toHtml(link.getDestination()));
            } else if ("pre".equals(tagName)) {
                // Code blocks scroll, so they must be focusable from the keyboard.
                attributes.put("tabindex", "0");
            }
        }

        private void name(final Code code, final Map<String, String> attributes) {
            if (isAnchor(code.getLiteral()) && rows.add(code.getLiteral())) {
                attributes.put("id", code.getLiteral());
            }
        }
    }
}
