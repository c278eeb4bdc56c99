package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of an XML document, without its namespace, so that one path fits all versions of a standard. */
final class XmlElement {
    private static final int MAX_DEPTH = 50;
    private static final Pattern START = Pattern.compile("\\s*+(?:<\\?xml|<!|<(?:\\w+:)?\\w+(?:>\\s*+<|\\s+xmlns))");

    private final String name;
    private final String currency;
    private final StringBuilder text = new StringBuilder();
    private final List<XmlElement> children = new ArrayList<>();

    private XmlElement(final String name, final String currency) {
        this.name = name;
        this.currency = currency;
    }

    static boolean isXml(final String text) {
        return START.matcher(text).lookingAt();
    }

    /**
     * Parses a document, and returns the parent of its root. A document type is refused, because its entities could
     * name files and addresses, or expand without a bound.
     *
     * @throws UserError if the document is malformed or too deep, or has a document type.
     */
    static XmlElement parse(final String text) {
        final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        if (text.contains("<!DOCTYPE")) {
            throw new UserError("the file has a document type (DOCTYPE), which no camt.053 statement has");
        }
        final Deque<XmlElement> open = new ArrayDeque<>(List.of(new XmlElement("", "")));
        try {
            final XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(text.stripLeading()));
            while (reader.hasNext()) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> start(reader, open);
                    case XMLStreamConstants.END_ELEMENT -> open.pop();
                    case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
                        open.element().text.append(reader.getText());
                    default -> {}
                }
            }
        } catch (final XMLStreamException ex) {
            final String place = ex.getLocation() == null
                    ? ""
                    : " in line " + ex.getLocation().getLineNumber();
            throw new UserError("the XML is malformed" + place + ": is the file complete, and only one document?");
        }
        return open.getLast();
    }

    private static void start(final XMLStreamReader reader, final Deque<XmlElement> open) {
        if (open.size() > MAX_DEPTH) {
            throw new UserError("the XML is nested more than " + MAX_DEPTH + " levels deep");
        }
        final XmlElement element =
                new XmlElement(reader.getLocalName(), Objects.toString(reader.getAttributeValue(null, "Ccy"), ""));
        open.element().children.add(element);
        open.push(element);
    }

    /** Returns the attribute {@code Ccy} of an amount, or an empty text. */
    String currency() {
        return currency;
    }

    String text() {
        return Line.clean(text.toString());
    }

    /** Returns the first text at any of the paths, or an empty text. */
    String text(final String... paths) {
        return Stream.of(paths)
                .flatMap(path -> texts(path).stream())
                .findFirst()
                .orElse("");
    }

    /** Returns the texts at a path that are not empty. */
    List<String> texts(final String path) {
        return all(path).stream()
                .map(XmlElement::text)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /** Returns the elements at a path such as {@code NtryDtls/TxDtls}. */
    List<XmlElement> all(final String path) {
        List<XmlElement> found = List.of(this);
        for (final String step : path.split("/")) {
            found = found.stream()
                    .flatMap(element -> element.children.stream())
                    .filter(child -> child.name.equals(step))
                    .toList();
        }
        return found;
    }

    /** Returns the outermost elements with a name, at any depth. Banks may wrap a document in an envelope. */
    List<XmlElement> find(final String wanted) {
        return children.stream()
                .flatMap(child -> child.name.equals(wanted) ? Stream.of(child) : child.find(wanted).stream())
                .toList();
    }
}
