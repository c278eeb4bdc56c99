package io.unidatum.exchange.cli.base;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback in code, which starts faster than parsing a file. Logs go to standard error, at level WARN until a
 * command sets another. Logback loads this class as a service; it defers to {@code logback-test.xml} if that is
 * present.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level [%thread] %logger{0} - %msg%n";

    @Override
    public ExecutionStatus configure(final LoggerContext context) {
        if (Thread.currentThread().getContextClassLoader().getResource("logback-test.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        final PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setPattern(PATTERN);
        final ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(console(context, encoder));
        root.setLevel(Level.WARN);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Switches the process log to JSON lines. */
    public static void json() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            final ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
            root.detachAndStopAllAppenders();
            root.addAppender(console(context, new JsonLogEncoder()));
        }
    }

    private static ConsoleAppender<ILoggingEvent> console(
            final LoggerContext context, final Encoder<ILoggingEvent> encoder) {
        encoder.setContext(context);
        encoder.start();
        final ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName("console");
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    /** Sets the log level of this process. */
    public static void level(final String level) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.toLevel(level));
            if (!Level.toLevel(level).isGreaterOrEqual(Level.INFO)) {
                // Keep libraries at INFO, because their debug output would drown out the exchange's.
                context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
                context.getLogger("io.unidatum").setLevel(Level.toLevel(level));
            }
        }
    }
}
