package io.unidatum.exchange.docs;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;

/** Generates GitHub-compatible anchors for headings. Not thread safe; use one instance per page. */
final class Headings {
    private final Set<String> known = new HashSet<>();

    String nameOf(final Node heading) {
        final String name = textOf(heading)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
        String unique = name;
        for (int i = 1; !known.add(unique); i++) {
            unique = name + "-" + i;
        }
        return unique;
    }

    static String textOf(final Node node) {
        final StringBuilder text = new StringBuilder();
        node.accept(new AbstractVisitor() {
            @Override
            public void visit(final Text part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(final Code part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(final FencedCodeBlock part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(final SoftLineBreak part) {
                text.append(' ');
            }

            @Override
            public void visit(final HardLineBreak part) {
                text.append(' ');
            }

            /** Separates the text of extension nodes, mainly table cells, with a space. */
            @Override
            public void visit(final CustomNode part) {
                visitChildren(part);
                text.append(' ');
            }
        });
        return text.toString();
    }
}
