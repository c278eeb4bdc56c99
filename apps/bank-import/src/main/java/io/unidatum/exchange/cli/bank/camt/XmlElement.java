package io.unidatum.exchange.cli.bank.camt;

import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.cli.base.UserError;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.MissingResourceException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of an XML document, without its namespace, so that one path fits all versions of a standard. */
final class XmlElement {
    private static final int MAX_DEPTH = 50;

    /** A batch of 10,000 payments has fewer elements. */
    private static final int MAX_HELD_ELEMENTS = 1_000_000;

    /** These large parts of a payment are never read. */
    private static final Set<String> SKIPPED =
            Set.of("PstlAdr", "RltdAgts", "RltdDts", "DbtrAcct", "Cdtr", "CdtrAcct", "Chrgs", "SplmtryData");

    private final String name;
    private final String currency;
    private String text = "";
    private List<XmlElement> children = List.of();

    /** Takes an element out of the document when the element ends, so that a large document is never held whole. */
    @FunctionalInterface
    interface Collector {
        /** Returns whether the element has been taken. */
        boolean take(XmlElement parent, XmlElement element);
    }

    private XmlElement(final String name, final String currency) {
        this.name = name;
        this.currency = currency;
    }

    /**
     * Parses a document, and returns the parent of its root. A document type is refused, because its entities could
     * name files and addresses, or expand without a bound.
     *
     * @throws UserError if the document is malformed or too complex, or has a document type.
     */
    static XmlElement parse(final Reader document, final Collector collector) {
        final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        try {
            return read(factory.createXMLStreamReader(document), collector);
        } catch (final MissingResourceException ex) {
            // The JDK's parser lacks the message for one error in a document type.
            throw documentType();
        } catch (final XMLStreamException ex) {
            final String place = ex.getLocation() == null
                    ? ""
                    : " in line " + ex.getLocation().getLineNumber();
            throw new UserError("the XML is malformed" + place + ": is the file complete, and only one document?");
        }
    }

    private static XmlElement read(final XMLStreamReader reader, final Collector collector) throws XMLStreamException {
        final Deque<XmlElement> open = new ArrayDeque<>(List.of(new XmlElement("", "")));
        final StringBuilder characters = new StringBuilder();
        int held = 0;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.DTD -> throw documentType();
                case XMLStreamConstants.START_ELEMENT -> {
                    if (open.size() > MAX_DEPTH || ++held > MAX_HELD_ELEMENTS) {
                        throw new UserError(
                                "the XML is nested more than " + MAX_DEPTH + " levels deep, or has more than "
                                        + MAX_HELD_ELEMENTS + " elements in one entry or outside the entries");
                    }
                    open.push(new XmlElement(
                            reader.getLocalName(), Objects.toString(reader.getAttributeValue(null, "Ccy"), "")));
                    characters.setLength(0);
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
                    characters.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
                case XMLStreamConstants.END_ELEMENT -> {
                    final XmlElement element = open.pop();
                    element.text = element.children.isEmpty() ? characters.toString() : "";
                    characters.setLength(0);
                    if (SKIPPED.contains(element.name) || collector.take(open.element(), element)) {
                        held -= element.size();
                    } else {
                        open.element().add(element);
                    }
                }
                default -> {}
            }
        }
        return open.element();
    }

    private static UserError documentType() {
        return new UserError("the file has a document type (DOCTYPE), which no camt.053 statement has");
    }

    private void add(final XmlElement child) {
        if (children.isEmpty()) {
            children = new ArrayList<>(1);
        }
        children.add(child);
    }

    private int size() {
        return 1 + children.stream().mapToInt(XmlElement::size).sum();
    }

    String name() {
        return name;
    }

    /** Returns the attribute {@code Ccy} of an amount, or an empty text. */
    String currency() {
        return currency;
    }

    String text() {
        return Texts.clean(text);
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
            final List<XmlElement> next = new ArrayList<>();
            for (final XmlElement element : found) {
                for (final XmlElement child : element.children) {
                    if (child.name.equals(step)) {
                        next.add(child);
                    }
                }
            }
            found = next;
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
