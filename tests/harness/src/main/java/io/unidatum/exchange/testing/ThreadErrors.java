package io.unidatum.exchange.testing;

import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Fails a test if a thread that the test has started ends with an uncaught error. No other test is affected. If the
 * thread has outlived its test, the class fails. If it has outlived the class too, as a shared server's threads do, the
 * module's run fails at its end. JUnit applies this extension to every test, because the parent pom enables
 * autodetection.
 */
public final class ThreadErrors implements BeforeAllCallback, TestInstancePreConstructCallback, BeforeEachCallback {
    private static final Namespace NAMESPACE = Namespace.create(ThreadErrors.class);

    /** JUnit closes this after the last method and extension of its test or class, on the thread that opened it. */
    private record Scope(ThreadOwner owner, ThreadOwner previous) implements AutoCloseable {
        @Override
        public void close() {
            previous.ownCurrentThread();
            owner.end();
            owner.throwErrors();
        }
    }

    public ThreadErrors() {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            ThreadOwner.current().onUncaughtError(thread, error);
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            error.printStackTrace();
        });
    }

    /** Lets the calling test's threads end with errors of this type, as they do in a simulated crash. */
    public static void expect(final Class<? extends Throwable> type) {
        ThreadOwner.current().expect(type);
    }

    @Override
    public void beforeAll(final ExtensionContext context) {
        open(context);
    }

    /** Makes a test own the threads that its instance's fields start. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(final ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(final TestInstanceFactoryContext factory, final ExtensionContext context) {
        open(context);
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        open(context);
    }

    private static void open(final ExtensionContext context) {
        final AutoCloseable endOfRun = ThreadOwner.RUN::throwErrors;
        context.getRoot().getStore(NAMESPACE).computeIfAbsent(ThreadOwner.RUN, key -> endOfRun);

        final ExtensionContext.Store store = context.getStore(NAMESPACE);
        if (store.get(context.getUniqueId()) == null) {
            final String className = context.getRequiredTestClass().getSimpleName();
            final String name = context.getTestMethod()
                    .map(Method::getName)
                    .map(method -> className + "#" + method)
                    .orElse(className);
            final ThreadOwner owner = new ThreadOwner(enclosingOwner(context), className, name);
            store.put(context.getUniqueId(), new Scope(owner, ThreadOwner.current()));
            owner.ownCurrentThread();
        }
    }

    private static ThreadOwner enclosingOwner(final ExtensionContext context) {
        final ExtensionContext parent = context.getParent().orElse(null);
        if (parent == null) {
            return ThreadOwner.RUN;
        }
        final Scope scope = parent.getStore(NAMESPACE).get(parent.getUniqueId(), Scope.class);
        return scope == null ? enclosingOwner(parent) : scope.owner();
    }
}
