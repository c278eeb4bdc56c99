package io.unidatum.exchange.gateway.core.history;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.elementsOf;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;

import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.testing.property.Inputs;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Draws the terms and the state of an order. It finds their fields by reflection, so a new field gets random values
 * without being named here. The fields are independent of each other, so most of these orders are invalid.
 */
final class RandomOrders {
    /** JSON and PostgreSQL keep times to the microsecond, and any long may be a time. */
    private static final long NS_PER_MICROSECOND = 1_000;

    private static final long MAX_MICROSECONDS = 4_000_000_000_000_000L;
    private static final int MAX_PARTS_PER_MILLION = 999_999;
    private static final Set<String> NO_VALUES = Set.of("NULL_VAL", "SBE_UNKNOWN");
    private static final List<String> IDS = List.of("", "a", "an id with all of its 36 characters.");

    private RandomOrders() {}

    static OrderSpec spec(final Inputs inputs) throws ReflectiveOperationException {
        return draw(inputs, OrderSpec.class);
    }

    static OrderState state(final Inputs inputs) throws ReflectiveOperationException {
        return draw(inputs, OrderState.class);
    }

    private static <T> T draw(final Inputs inputs, final Class<T> type) throws ReflectiveOperationException {
        final RecordComponent[] fields = type.getRecordComponents();
        final Class<?>[] types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
        final Object[] values = Stream.of(fields)
                .map(field -> value(inputs, field.getName(), field.getType()))
                .toArray();
        return type.getConstructor(types).newInstance(values);
    }

    private static Object value(final Inputs inputs, final String name, final Class<?> type) {
        if (name.equals("flags")) {
            final int everyTerm = OrderSpec.builder().flags(-1).build().flags();
            return (short) (inputs.draw(name, integers(0, Short.MAX_VALUE)) & everyTerm);
        }
        if (type == long.class) {
            return inputs.draw(name, longs(0, MAX_MICROSECONDS).map(value -> value * NS_PER_MICROSECOND));
        }
        if (type == int.class) {
            return inputs.draw(name, integers(0, MAX_PARTS_PER_MILLION));
        }
        if (type == boolean.class) {
            return inputs.draw(name, booleans());
        }
        if (type == String.class) {
            return inputs.draw(name, elementsOf(IDS));
        }
        if (type == OrderListing.class) {
            return inputs.draw("is listed", booleans()) ? list(inputs) : OrderListing.NONE;
        }
        if (type.isEnum()) {

            final List<Object> constants = Arrays.<Object>stream(type.getEnumConstants())
                    .filter(constant -> !NO_VALUES.contains(constant.toString()) || constant == CancelReason.NULL_VAL)
                    .toList();
            return inputs.draw(name, elementsOf(constants));
        }
        throw new IllegalArgumentException("add a generator for the field " + name);
    }

    private static OrderListing list(final Inputs inputs) {
        return new OrderListing(
                inputs.draw("list id", longs(1, Long.MAX_VALUE)),
                (ListType) value(inputs, "list type", ListType.class),
                inputs.draw("list size", integers(2, 3)),
                inputs.draw("client list id", elementsOf(IDS)));
    }
}
