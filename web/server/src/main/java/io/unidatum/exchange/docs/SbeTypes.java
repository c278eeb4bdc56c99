package io.unidatum.exchange.docs;

import java.util.HashMap;
import java.util.Map;

/** The types of several SBE schemas in one namespace, and their lengths on the wire. */
final class SbeTypes {
    private static final Map<String, Integer> PRIMITIVE_LENGTHS = Map.of(
            "char", 1, "int8", 1, "uint8", 1, "int16", 2, "uint16", 2, "int32", 4, "uint32", 4, "int64", 8, "uint64",
            8);

    private final Map<String, EditableXmlElement> types = new HashMap<>();
    private final Map<String, Integer> lengths = new HashMap<>(PRIMITIVE_LENGTHS);

    static boolean isPrimitive(final String name) {
        return PRIMITIVE_LENGTHS.containsKey(name);
    }

    /** Returns the value that stands for null in an optional integer: the lowest if signed, otherwise the highest. */
    static String nullValue(final String primitive) {
        final int bits = Byte.SIZE * PRIMITIVE_LENGTHS.get(primitive);
        return primitive.startsWith("uint")
                ? Long.toUnsignedString(-1L >>> (Long.SIZE - bits))
                : Long.toString(-1L << (bits - 1));
    }

    /** Adds the definitions of a {@code types} element. */
    void addAll(final EditableXmlElement definitions) {
        for (final EditableXmlElement type : definitions.children()) {
            final String name = type.get("name");
            if (types.putIfAbsent(name, type) != null) {
                throw new IllegalArgumentException("two SBE schemas define the type " + name + ": rename one of them");
            }
            lengths.put(name, length(type));
        }
    }

    EditableXmlElement get(final String name) {
        return types.get(name);
    }

    /** Returns the length in bytes of the fixed fields of a message or a repeating group. */
    int blockLength(final EditableXmlElement block) {
        return block.children("field").stream()
                .mapToInt(field -> lengths.get(field.get("type")))
                .sum();
    }

    private int length(final EditableXmlElement type) {
        return switch (type.tag()) {
            case "composite" -> type.children().stream().mapToInt(this::length).sum();
            case "enum", "set" -> lengths.get(type.get("encodingType"));
            default -> lengths.get(type.get("primitiveType")) * type.number("length", 1);
        };
    }
}
