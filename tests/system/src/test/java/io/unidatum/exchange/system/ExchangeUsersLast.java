package io.unidatum.exchange.system;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the classes that use the {@link SharedExchange} last, because its processes take a fifth of a core even when
 * idle. Otherwise the given order is kept, which may be random.
 */
public final class ExchangeUsersLast implements ClassOrderer {
    @Override
    public void orderClasses(final ClassOrdererContext context) {
        context.getClassDescriptors().sort(Comparator.comparing(ExchangeUsersLast::usesExchange));
    }

    private static boolean usesExchange(final ClassDescriptor type) {
        return type.findRepeatableAnnotations(ExtendWith.class).stream()
                .anyMatch(extensions -> List.of(extensions.value()).contains(SharedExchange.class));
    }
}
