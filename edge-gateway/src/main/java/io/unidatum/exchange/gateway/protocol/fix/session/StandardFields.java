package io.unidatum.exchange.gateway.protocol.fix.session;

import java.io.IOException;
import java.io.InputStream;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import quickfix.DataDictionary;

/**
 * The names and tags of the fields of FIX 4.4, from QuickFIX/J's dictionary. Only the list of fields is read, because
 * a whole {@link DataDictionary} would slow the start and hold megabytes. Immutable.
 */
final class StandardFields {
    static final StandardFields FIX44 = new StandardFields("/FIX44.xml");

    private final Map<Integer, String> names = new HashMap<>();
    private final Map<String, Integer> tags = new HashMap<>();
    private final BitSet data = new BitSet();

    private StandardFields(final String resource) {
        try (InputStream in = DataDictionary.class.getResourceAsStream(resource)) {
            final XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamReader.START_ELEMENT && xml.getAttributeValue(null, "number") != null) {
                    add(xml);
                }
            }
        } catch (final IOException | XMLStreamException ex) {
            throw new IllegalStateException("the dictionary " + resource + " cannot be read", ex);
        }
    }

    /** Returns null if FIX 4.4 has no such field. */
    String name(final int tag) {
        return names.get(tag);
    }

    int tag(final String name) {
        return Objects.requireNonNull(tags.get(name), name);
    }

    /** Whether the field holds raw bytes, which may include the delimiter. The field before it gives their number. */
    boolean isData(final int tag) {
        return tag > 0 && data.get(tag);
    }

    private void add(final XMLStreamReader field) {
        final int tag = Integer.parseInt(field.getAttributeValue(null, "number"));
        final String name = field.getAttributeValue(null, "name");
        names.put(tag, name);
        tags.put(name, tag);
        data.set(tag, "DATA".equals(field.getAttributeValue(null, "type")));
    }
}
