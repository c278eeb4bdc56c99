package io.unidatum.exchange.node.threads;

import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the errors of the node's components into the log and tells the node of those that ended a component. Thread
 * safe.
 */
public final class NodeErrors {
    private static final Logger LOGGER = LoggerFactory.getLogger(NodeErrors.class);

    private final Consumer<Throwable> onFatal;
    private volatile boolean isEnding;

    /**
     * Constructs it.
     *
     * @param onFatal takes what ended a component, on any thread.
     */
    public NodeErrors(final Consumer<Throwable> onFatal) {
        this.onFatal = onFatal;
    }

    /** From now on components end because the node has failed or is being closed: what they say of it is no news. */
    public void onEnding() {
        isEnding = true;
    }

    /** The thread-safe handler for one component's errors. */
    public ErrorHandler of(final String component) {
        return error -> onError(component, error);
    }

    /**
     * The threads of one component. Aeron keeps its errors in a mapped file before it tells the handler; when the disk
     * is full, that write itself fails and ends the thread without a word.
     *
     * @return makes threads whose end by an error ends the node.
     */
    public ThreadFactory threads(final String component) {
        return task -> {
            final Thread thread = new Thread(task);
            thread.setUncaughtExceptionHandler(
                    (ended, error) -> onError(component, new AgentTerminationException(error)));
            return thread;
        };
    }

    private void onError(final String component, final Throwable error) {
        if (isEnding) {
            LOGGER.debug("while the node ends: component={}", component, error);
        } else if (error instanceof AgentTerminationException
                || error instanceof Error
                || isFatal(error)
                || isUnrecorded(component, error)) {
            LOGGER.error("component ended: component={}", component, error);
            onFatal.accept(error.getCause() == null ? error : error.getCause());
        } else if (isEndOfLeadersLog(error)) {
            LOGGER.info("the leader's log has ended: component={} event={}", component, error.getMessage());
        } else if (isWarning(error)) {
            // Aeron's own events, such as a lost heartbeat or a peer that went away, carry no useful stack.
            LOGGER.warn("component={} event={}", component, error.getMessage());
        } else {
            LOGGER.error("component={}", component, error);
        }
    }

    /** Aeron carries on after such an error, although every later election would fail until the node restarts. */
    private static boolean isFatal(final Throwable error) {
        return error instanceof ClusterException cluster && cluster.category() == AeronException.Category.FATAL;
    }

    /** A consensus module that cannot write down a term would try again at once, a thousand times a second. */
    private static boolean isUnrecorded(final String component, final Throwable error) {
        return component.equals("consensus-module") && error instanceof IOException;
    }

    /** A leader that closes in good order ends its log: the others elect, nothing is wrong. */
    private static boolean isEndOfLeadersLog(final Throwable error) {
        final String message = String.valueOf(error.getMessage());
        return error instanceof AeronEvent
                && (message.contains("log recording stopped: eos=true")
                        || message.contains("log disconnected from leader: eos=true"));
    }

    private static boolean isWarning(final Throwable error) {
        return error instanceof AeronEvent
                || error instanceof AeronException aeron && aeron.category() == AeronException.Category.WARN;
    }
}
