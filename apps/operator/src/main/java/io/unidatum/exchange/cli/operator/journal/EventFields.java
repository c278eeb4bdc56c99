package io.unidatum.exchange.cli.operator.journal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EventReader;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.common.OriginDecoder;
import io.unidatum.exchange.sbe.common.ResourceCountsDecoder;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.sbe.CompositeDecoderFlyweight;
import org.agrona.sbe.Flyweight;
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * Writes an event's fields as JSON under their schema names, using reflection on the generated decoders. Null fields
 * and fields newer than the event's version are omitted. Not thread safe.
 */
final class EventFields {
    private final EventReader reader = new EventReader();
    private final Map<Class<?>, List<Field>> fieldsOf = new HashMap<>();

    void write(
            final JsonGenerator json,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version)
            throws IOException {
        final MessageDecoderFlyweight event = reader.decoder(templateId);
        if (event == null) {
            json.writeStringField("event", "template " + templateId);
            return;
        }
        event.wrap(buffer, offset, blockLength, version);
        final Class<?> type = event.getClass();
        final String name = type.getSimpleName().replaceFirst("Decoder$", "");
        json.writeStringField("event", name);
        json.writeObjectFieldStart("fields");
        try {
            for (final Field field : fieldsOf.computeIfAbsent(type, EventFields::fields)) {
                write(json, field, field.value().invoke(event));
            }
        } catch (final IllegalAccessException | InvocationTargetException ex) {
            throw new IllegalStateException("event " + name + " cannot be read", ex);
        }
        json.writeEndObject();
    }

    private static void write(final JsonGenerator json, final Field field, final Object value)
            throws IOException, IllegalAccessException, InvocationTargetException {
        if (value == null || value.equals(field.nullValue())) {
            return;
        }
        if (value instanceof Number number) {
            json.writeNumberField(field.name(), number.longValue());
        } else if (value instanceof OriginDecoder origin) {
            json.writeObjectFieldStart(field.name());
            json.writeStringField(
                    "requestId", VerifyCommand.hex(origin.requestIdHigh()) + VerifyCommand.hex(origin.requestIdLow()));
            json.writeNumberField("actor", origin.actor());
            json.writeEndObject();
        } else if (value instanceof ResourceCountsDecoder counts) {
            final Capacity capacity = Capacity.decode(counts);
            json.writeObjectFieldStart(field.name());
            for (final Resource resource : Resource.values()) {
                json.writeNumberField(resource.label(), capacity.get(resource));
            }
            json.writeEndObject();
        } else if (value instanceof Hash256Decoder hash) {
            json.writeStringField(
                    field.name(), bytes(hash.w0()) + bytes(hash.w1()) + bytes(hash.w2()) + bytes(hash.w3()));
        } else if (value instanceof Flyweight flags && !(value instanceof CompositeDecoderFlyweight)) {
            json.writeArrayFieldStart(field.name());
            for (final Method choice : flags.getClass().getMethods()) {
                if (isChoice(choice) && (boolean) choice.invoke(flags)) {
                    json.writeString(choice.getName());
                }
            }
            json.writeEndArray();
        } else if (!"NULL_VAL".equals(value.toString())) {
            json.writeStringField(field.name(), value.toString());
        }
    }

    private static boolean isChoice(final Method method) {
        return method.getReturnType() == boolean.class
                && method.getParameterCount() == 0
                && !Modifier.isStatic(method.getModifiers())
                && !method.getName().equals("isEmpty");
    }

    private static String bytes(final long littleEndianWord) {
        return VerifyCommand.hex(Long.reverseBytes(littleEndianWord));
    }

    /** Finds a decoder's fields. SBE generates a static {@code xxxId()} method and an accessor for each. */
    private static List<Field> fields(final Class<?> decoder) {
        final List<Field> fields = new ArrayList<>();
        for (final Method id : decoder.getMethods()) {
            final String text = id.getName();
            if (!Modifier.isStatic(id.getModifiers()) || !text.endsWith("Id") || id.getParameterCount() != 0) {
                continue;
            }
            final String name = text.substring(0, text.length() - 2);
            try {
                fields.add(new Field(name, (int) id.invoke(null), decoder.getMethod(name), nullValue(decoder, name)));
            } catch (final ReflectiveOperationException ex) {
                throw new IllegalStateException("field " + name + " of " + decoder.getSimpleName(), ex);
            }
        }
        fields.sort(Comparator.comparingInt(Field::id));
        return List.copyOf(fields);
    }

    private static Object nullValue(final Class<?> decoder, final String name) throws ReflectiveOperationException {
        for (final Method method : decoder.getMethods()) {
            if (method.getName().equals(name + "NullValue")
                    && decoder.getMethod(name).getReturnType() == method.getReturnType()) {
                return method.invoke(null);
            }
        }
        return null;
    }

    private record Field(String name, int id, Method value, Object nullValue) {}
}
