package io.unidatum.exchange.simulator.world;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Forwards a simulated process's log output to the log of its {@link World}. */
final class ProcessLog extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    @Override
    protected void handleNormalizedLoggingCall(
            final Level level, final Marker marker, final String pattern, final Object[] values, final Throwable ex) {
        final StringWriter line = new StringWriter();
        line.append(level.name()).append(' ').append(MessageFormatter.basicArrayFormat(pattern, values));
        if (ex != null) {
            ex.printStackTrace(new PrintWriter(line.append(' ')));
        }
        World.get().log(line.toString());
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
