package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads and writes the fields of SBE messages by name. It stands in for the party at the other end of a mapping, and
 * shares no code with it. All numbers and flags are longs.
 */
final class SbeFields {
    /** The schemas' names of fields, where they differ from those in {@link OrderSpec} and {@link OrderState}. */
    private static final Map<String, String> NAMES = Map.of(
            "type", "orderType",
            "prevention", "selfTradePrevention",
            "leaves", "leavesQuantity",
            "triggeredNs", "triggeredTime",
            "updatedNs", "time");

    private SbeFields() {}

    /** Returns every field of a specification or state under its name in the schemas. */
    static Map<String, Object> of(final Record value) throws ReflectiveOperationException {
        final Map<String, Object> fields = new TreeMap<>();
        for (final RecordComponent component : value.getClass().getRecordComponents()) {
            final Object field = component.getAccessor().invoke(value);
            if (field instanceof OrderListing list) {
                fields.put("listId", list.id());
                fields.put("listType", list.type());
                fields.put("listSize", (long) list.size());
                fields.put("clientListId", list.clientId());
            } else {
                fields.put(NAMES.getOrDefault(component.getName(), component.getName()), widened(field));
            }
        }
        return fields;
    }

    /** Reads the named fields, and fails if the message lacks one. */
    static Map<String, Object> read(final Object decoder, final Collection<String> names)
            throws ReflectiveOperationException {
        final Map<String, Object> fields = new TreeMap<>();
        for (final String name : names) {
            final Object field = decoder.getClass().getMethod(name).invoke(decoder);
            fields.put(name, widened(field instanceof OrderFlagsDecoder flags ? flags.getRaw() : field));
        }
        return fields;
    }

    /** Writes those of the fields that the message has, and returns the others. */
    static Map<String, Object> write(final Object encoder, final Map<String, Object> fields)
            throws ReflectiveOperationException {
        final Map<String, Object> others = new TreeMap<>();
        for (final Map.Entry<String, Object> field : fields.entrySet()) {
            final int parameters = field.getKey().equals("flags") ? 0 : 1;
            final Optional<Method> method = Stream.of(encoder.getClass().getMethods())
                    .filter(one -> one.getName().equals(field.getKey()) && one.getParameterCount() == parameters)
                    .findAny();
            if (method.isEmpty()) {
                others.put(field.getKey(), field.getValue());
            } else if (parameters == 0) {
                final OrderFlagsEncoder flags = (OrderFlagsEncoder) method.get().invoke(encoder);
                flags.buffer()
                        .putShort(flags.offset(), ((Long) field.getValue()).shortValue(), OrderFlagsEncoder.BYTE_ORDER);
            } else {
                method.get()
                        .invoke(encoder, narrowed(field.getValue(), method.get().getParameterTypes()[0]));
            }
        }
        return others;
    }

    private static Object widened(final Object value) {
        return value instanceof Number number ? (Object) number.longValue() : value;
    }

    private static Object narrowed(final Object value, final Class<?> type) {
        if (type == int.class) {
            return ((Long) value).intValue();
        }
        return type == short.class ? (Object) ((Long) value).shortValue() : value;
    }
}
