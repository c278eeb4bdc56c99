package io.unidatum.exchange.docs;

import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An editable XML element with either text or children. Unlike the DOM it keeps the order of attributes, so that a
 * schema stays readable when it is written again. Comments are dropped.
 */
final class EditableXmlElement {
    private static final String INDENT = "    ";

    private final String tag;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private final List<EditableXmlElement> children = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();

    EditableXmlElement(final String tag) {
        this.tag = tag;
    }

    /** Returns the root element of a document. */
    static EditableXmlElement parse(final byte[] document) {
        final Deque<EditableXmlElement> open = new ArrayDeque<>(List.of(new EditableXmlElement("document")));
        try {
            final XMLStreamReader reader =
                    XMLInputFactory.newDefaultFactory().createXMLStreamReader(new ByteArrayInputStream(document));
            while (reader.hasNext()) {
                reader.next();
                if (reader.isStartElement()) {
                    final EditableXmlElement element = startOf(reader);
                    open.element().children.add(element);
                    open.push(element);
                } else if (reader.isEndElement()) {
                    open.pop();
                } else if (reader.isCharacters()) {
                    open.element().text.append(reader.getText());
                }
            }
        } catch (final XMLStreamException ex) {
            throw new IllegalArgumentException(ex);
        }
        return open.element().children.get(0);
    }

    String tag() {
        return tag;
    }

    /** Returns an attribute, or the empty string if it is absent. */
    String get(final String name) {
        return attributes.getOrDefault(name, "");
    }

    int number(final String name, final int ifAbsent) {
        return attributes.containsKey(name) ? Integer.parseInt(attributes.get(name)) : ifAbsent;
    }

    EditableXmlElement set(final String name, final Object value) {
        attributes.put(name, value.toString());
        return this;
    }

    void remove(final String name) {
        attributes.remove(name);
    }

    /** Returns the modifiable list of all children. */
    List<EditableXmlElement> children() {
        return children;
    }

    List<EditableXmlElement> children(final String wanted) {
        return children.stream().filter(child -> child.tag.equals(wanted)).toList();
    }

    /** Returns a document with this element as its root. */
    String document() {
        final StringBuilder out = new StringBuilder("<?xml version=\"1.0\"?>\n");
        write(out, "");
        return out.toString();
    }

    private static EditableXmlElement startOf(final XMLStreamReader reader) {
        final String prefix = reader.getPrefix().isEmpty() ? "" : reader.getPrefix() + ":";
        final EditableXmlElement element = new EditableXmlElement(prefix + reader.getLocalName());
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            element.set(
                    reader.getAttributeLocalName(i), reader.getAttributeValue(i).replaceAll("\\s+", " "));
        }
        return element;
    }

    private void write(final StringBuilder out, final String indent) {
        out.append(indent).append('<').append(tag);
        attributes.forEach((name, value) -> out.append(" %s=\"%s\"".formatted(name, escape(value))));
        final String content = text.toString().strip();
        if (!children.isEmpty()) {
            out.append(">\n");
            children.forEach(child -> child.write(out, indent + INDENT));
            out.append("%s</%s>\n".formatted(indent, tag));
        } else if (content.isEmpty()) {
            out.append("/>\n");
        } else {
            out.append(">%s</%s>\n".formatted(escape(content), tag));
        }
    }

    private static String escape(final String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
