package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.agrona.DirectBuffer;

/**
 * Shows the state machine the log's next entries, if the running build's nodes do so. The class that does it is looked
 * up by name, because builds differ in whether they have it.
 */
final class NodePrefetch {
    private static final String CLASS_NAME = "io.unidatum.exchange.node.service.LogLookahead";
    private static final MethodType ON_ENTRY = MethodType.methodType(void.class, DirectBuffer.class, int.class);

    private final MethodHandle onEntry;

    NodePrefetch(final ExchangeStateMachine machine) {
        onEntry = find(machine);
    }

    void onEntry(final DirectBuffer log, final int entry) {
        try {
            if (onEntry != null) {
                onEntry.invokeExact(log, entry);
            }
        } catch (final Throwable ex) {
            throw new IllegalStateException(ex);
        }
    }

    private static MethodHandle find(final ExchangeStateMachine machine) {
        try {
            final Object lookahead = Class.forName(CLASS_NAME)
                    .getConstructor(ExchangeStateMachine.class)
                    .newInstance(machine);
            return MethodHandles.publicLookup().bind(lookahead, "onCommand", ON_ENTRY);
        } catch (final ClassNotFoundException ex) {
            return null;
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException("this benchmark does not know the build's " + CLASS_NAME, ex);
        }
    }
}
