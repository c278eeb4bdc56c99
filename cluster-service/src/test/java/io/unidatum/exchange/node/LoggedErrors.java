package io.unidatum.exchange.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.unidatum.exchange.testing.ThreadOwner;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Fails a test during which an unexpected error was logged, unless by a thread that another class has started. */
public final class LoggedErrors implements BeforeEachCallback, AfterEachCallback {
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final Collector collector = new Collector();
    private final String testClass = ThreadOwner.current().className();

    /** Returns the messages of the errors logged so far, which then no longer fail the test. */
    public List<String> expected() {
        final List<String> seen = List.copyOf(errors);
        errors.clear();
        return seen;
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        errors.clear();
        collector.start();
        root().addAppender(collector);
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        root().detachAppender(collector);
        collector.stop();
        if (!errors.isEmpty()) {
            throw new AssertionError("unexpected errors in the log: " + errors);
        }
    }

    private boolean isOfAnotherClass(final ThreadOwner owner) {
        return owner != ThreadOwner.RUN && !owner.className().equals(testClass);
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    private final class Collector extends AppenderBase<ILoggingEvent> {
        @Override
        protected void append(final ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.ERROR) && !isOfAnotherClass(ThreadOwner.current())) {
                errors.add(event.getFormattedMessage()
                        + (event.getThrowableProxy() == null
                                ? ""
                                : ": " + event.getThrowableProxy().getMessage()));
            }
        }
    }
}
