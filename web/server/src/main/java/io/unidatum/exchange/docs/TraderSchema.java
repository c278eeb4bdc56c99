package io.unidatum.exchange.docs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives {@code traders.xml}, one self-contained SBE schema with the messages that the schemas page lists, from the
 * schemas that the exchange itself is built from. The layouts stay the same. Template ids are moved into ranges that do
 * not collide, which the gateway's {@code TraderHeaders} reverses.
 *
 * <p>The result keeps to what Python's {@code sbe} package understands: it states every block length and null value,
 * gives every field a named type, and calls its character encoding {@code ASCII}.
 */
final class TraderSchema {
    static final String PATH = "sbe/traders.xml";

    private static final int SCHEMA_ID = 7;
    private static final int TEMPLATES_PER_SOURCE = 1_000;

    /** In the order of their template id ranges, and of their columns in the table of versions. */
    private static final List<String> SOURCES = List.of("session.xml", "order-entry.xml", "public-data.xml");

    private final List<EditableXmlElement> sources = new ArrayList<>();
    private final SbeTypes types = new SbeTypes();
    private final Map<String, EditableXmlElement> usedTypes = new LinkedHashMap<>();
    private final List<ServedPage.Row> messages;
    private final List<ServedPage.Row> versions;

    /**
     * Reads the page's tables and the source schemas.
     *
     * @param files the served files, by their path below {@code /docs/}.
     */
    TraderSchema(final ServedPage page, final Map<String, byte[]> files) {
        messages = rowsOf(page, "messages");
        versions = rowsOf(page, "versions-of-the-traders-schema");
        types.addAll(EditableXmlElement.parse(files.get("sbe/common-types.xml")));
        for (final String name : SOURCES) {
            final EditableXmlElement source = EditableXmlElement.parse(files.get("sbe/" + name));
            source.children("types").forEach(types::addAll);
            sources.add(source);
        }
    }

    String xml() {
        use("messageHeader", 0);
        final List<EditableXmlElement> selected =
                messages.stream().map(this::message).toList();
        final EditableXmlElement schema = new EditableXmlElement("sbe:messageSchema")
                .set("xmlns:sbe", "http://fixprotocol.io/2016/sbe")
                .set("package", "unidatum.sbe")
                .set("id", SCHEMA_ID)
                .set("version", versions.size() - 1)
                .set("byteOrder", "littleEndian")
                .set("description", "All messages of the binary port. Generated; see /docs/schemas");
        final EditableXmlElement definitions = new EditableXmlElement("types");
        definitions.children().addAll(usedTypes.values());
        schema.children().add(definitions);
        schema.children().addAll(selected);
        return schema.document();
    }

    private static List<ServedPage.Row> rowsOf(final ServedPage page, final String section) {
        return page.rows().stream().filter(row -> row.section().equals(section)).toList();
    }

    private EditableXmlElement message(final ServedPage.Row row) {
        final int id = Integer.parseInt(row.text(0));
        final String name = row.text(1);
        final int source = id / TEMPLATES_PER_SOURCE;
        final EditableXmlElement message = sources.get(source).children("sbe:message").stream()
                .filter(each -> each.get("name").equals(name) && each.number("id", -1) == id % TEMPLATES_PER_SOURCE)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("schemas.md: " + SOURCES.get(source)
                        + " has no message " + name + " with the id " + id % TEMPLATES_PER_SOURCE));
        convertBlock(message, source);
        return message.set("id", id);
    }

    /** Converts a message or a repeating group. */
    private void convertBlock(final EditableXmlElement block, final int source) {
        block.set("blockLength", types.blockLength(block));
        convertVersion(block, source);
        for (final EditableXmlElement member : block.children()) {
            if (member.tag().equals("group")) {
                use(member.get("dimensionType"), source);
                convertBlock(member, source);
            } else {
                convertField(member, source);
            }
        }
    }

    private void convertField(final EditableXmlElement field, final int source) {
        final String type = field.get("type");
        if (SbeTypes.isPrimitive(type)) {
            field.set("type", named(type, field.get("presence").equals("optional")));
        } else {
            use(type, source);
        }
        convertVersion(field, source);
    }

    private void use(final String name, final int source) {
        if (usedTypes.containsKey(name)) {
            return;
        }
        final EditableXmlElement type = types.get(name);
        if (type.get("characterEncoding").equals("US-ASCII")) {
            type.set("characterEncoding", "ASCII");
        } else {
            type.remove("characterEncoding");
        }
        if (type.tag().equals("enum")) {
            type.set("encodingType", named(type.get("encodingType"), true));
        }
        convertVersion(type, source);
        type.children().forEach(member -> convertVersion(member, source));
        usedTypes.put(name, type);
    }

    /** Defines a type for a primitive one, and returns its name. */
    private String named(final String primitive, final boolean isOptional) {
        final String name = primitive + (isOptional ? "OrNull" : "Value");
        final EditableXmlElement type =
                new EditableXmlElement("type").set("name", name).set("primitiveType", primitive);
        if (isOptional) {
            type.set("presence", "optional").set("nullValue", SbeTypes.nullValue(primitive));
        }
        usedTypes.putIfAbsent(name, type);
        return name;
    }

    /** Replaces a version of the source schema with the first version of the traders' schema that covers it. */
    private void convertVersion(final EditableXmlElement element, final int source) {
        final int since = element.number("sinceVersion", 0);
        int version = 0;
        while (version < versions.size() - 1
                && Integer.parseInt(versions.get(version).text(source + 1)) < since) {
            version++;
        }
        if (version == 0) {
            element.remove("sinceVersion");
        } else {
            element.set("sinceVersion", version);
        }
    }
}
