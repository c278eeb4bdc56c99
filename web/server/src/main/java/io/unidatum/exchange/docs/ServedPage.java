package io.unidatum.exchange.docs;

import java.util.ArrayList;
import java.util.List;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;

/** A page of the manual, whose links lead to served files. */
record ServedPage(String name, String markdown) {
    static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    Node parse() {
        return PARSER.parse(markdown);
    }

    String title() {
        return Headings.textOf(parse().getFirstChild());
    }

    /** The rows of all tables, without their headers. */
    List<Row> rows() {
        final List<Row> rows = new ArrayList<>();
        final Headings headings = new Headings();
        String section = "";
        for (final Node block : children(parse())) {
            if (block instanceof Heading) {
                section = headings.nameOf(block);
            } else if (block.getLastChild() instanceof TableBody body) {
                for (final Node row : children(body)) {
                    rows.add(new Row(section, (TableRow) row));
                }
            }
        }
        return rows;
    }

    private static List<Node> children(final Node parent) {
        final List<Node> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            children.add(child);
        }
        return children;
    }

    /** A row of a table, below the heading whose anchor is {@code section}. */
    record Row(String section, TableRow node) {
        String text(final int column) {
            return Headings.textOf(children(node).get(column)).strip();
        }

        /** Returns the code spans of the first cell, which identify the row. */
        List<String> codes() {
            return children(node.getFirstChild()).stream()
                    .filter(Code.class::isInstance)
                    .map(code -> ((Code) code).getLiteral())
                    .toList();
        }

        List<String> links(final int column) {
            return children(children(node).get(column)).stream()
                    .filter(Link.class::isInstance)
                    .map(link -> ((Link) link).getDestination())
                    .toList();
        }
    }
}
