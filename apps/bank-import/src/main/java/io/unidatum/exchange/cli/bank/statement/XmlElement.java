package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.MissingResourceException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of an XML document, without its namespace, so that one path fits all versions of a standard. */
final class XmlElement {
    private static final String HAS_TYPE = "the file has a document type (DOCTYPE), which no camt.053 statement has";
    private static final int MAX_DEPTH = 50;

    /** This is room for 10,000 payments, and fits into a command's heap. */
    private static final int MAX_ELEMENTS = 2_000_000;

    private final String name;
    private final String currency;
    private String text = "";
    private final List<XmlElement> children = new ArrayList<>(0);

    private XmlElement(final String name, final String currency) {
        this.name = name;
        this.currency = Objects.toString(currency, "");
    }

    /**
     * Parses a document, and returns the parent of its root. A document type is refused, because its entities could
     * name files and addresses, or expand without a bound.
     *
     * @throws UserError if the document is malformed or too complex, or has a document type.
     */
    static XmlElement parse(final Reader document) {
        final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        try {
            return read(factory.createXMLStreamReader(document));
        } catch (final MissingResourceException ex) {
            // The JDK's parser lacks the message for one error in a document type.
            throw new UserError(HAS_TYPE);
        } catch (final XMLStreamException ex) {
            final Location at = ex.getLocation();
            final String place = at == null ? "" : " in line " + at.getLineNumber();
            throw new UserError("the XML is malformed" + place + ": is the file complete, and only one document?");
        }
    }

    private static XmlElement read(final XMLStreamReader reader) throws XMLStreamException {
        final Deque<XmlElement> open = new ArrayDeque<>(List.of(new XmlElement("", "")));
        final StringBuilder characters = new StringBuilder();
        int count = 0;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.DTD -> throw new UserError(HAS_TYPE);
                case XMLStreamConstants.START_ELEMENT -> {
                    if (open.size() > MAX_DEPTH || ++count > MAX_ELEMENTS) {
                        throw new UserError("the XML is more than " + MAX_DEPTH + " levels deep, or has more than "
                                + MAX_ELEMENTS + " elements: export fewer days");
                    }
                    final XmlElement element =
                            new XmlElement(reader.getLocalName(), reader.getAttributeValue(null, "Ccy"));
                    open.element().children.add(element);
                    open.push(element);
                    characters.setLength(0);
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> characters.append(reader.getText());
                case XMLStreamConstants.END_ELEMENT -> {
                    final XmlElement element = open.pop();
                    element.text = element.children.isEmpty() ? characters.toString() : "";
                }
                default -> {}
            }
        }
        return open.element();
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
