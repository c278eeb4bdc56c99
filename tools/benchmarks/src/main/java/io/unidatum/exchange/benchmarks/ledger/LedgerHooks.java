package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Starts a ledger adapter through the package-private hooks that its own tests use. Making them public would not help,
 * because the benchmarks also run on the jars of released builds. Every build is reached by reflection, so that all
 * bear the same small cost.
 */
final class LedgerHooks {
    private static final Class<?> SOURCE = find("JournalSource");
    private static final Class<?> FEED = find("JournalSource$Feed");
    private static final Class<?> LISTENER = find("WriteStep$Listener");
    private static final Method LAUNCH = findLaunch();

    private LedgerHooks() {}

    static LedgerAdapter launch(final LedgerContext context, final FrameStore frames, final StepTimes steps) {
        try {
            return (LedgerAdapter) LAUNCH.invoke(null, context, source(frames), listener(steps));
        } catch (final InvocationTargetException ex) {
            throw new IllegalStateException("the ledger adapter did not start: " + ex.getCause(), ex.getCause());
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Returns the store as a {@code JournalSource}. */
    static Object source(final FrameStore frames) {
        return implement(
                SOURCE,
                frames,
                (proxy, method, arguments) ->
                        feed(frames.open((JournalPoint) arguments[0], (JournalHandler) arguments[1])));
    }

    /** Returns the times as a {@code WriteStep.Listener}. */
    static Object listener(final StepTimes steps) {
        return implement(LISTENER, steps, (proxy, method, arguments) -> {
            steps.reached((Enum<?>) arguments[0]);
            return null;
        });
    }

    private static Object feed(final FrameStore.Feed feed) {
        return implement(FEED, feed, (proxy, method, arguments) -> {
            if (method.getName().equals("poll")) {
                return feed.poll();
            }
            // The remaining method is close, and a feed holds nothing.
            return method.getName().equals("status") ? feed.status() : null;
        });
    }

    private static Object implement(final Class<?> type, final Object target, final InvocationHandler handler) {
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(target, arguments)
                        : handler.invoke(proxy, method, arguments));
    }

    private static Class<?> find(final String name) {
        try {
            return Class.forName(LedgerAdapter.class.getPackageName() + "." + name);
        } catch (final ClassNotFoundException ex) {
            throw new IllegalStateException("the ledger adapter of this build has no " + name, ex);
        }
    }

    private static Method findLaunch() {
        try {
            final Method launch =
                    LedgerAdapter.class.getDeclaredMethod("launch", LedgerContext.class, SOURCE, LISTENER);
            launch.setAccessible(true);
            return launch;
        } catch (final NoSuchMethodException ex) {
            throw new IllegalStateException("the ledger adapter of this build cannot read a given journal", ex);
        }
    }
}
