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

/** Logs the errors of the node's components and reports fatal ones to the node. Thread safe. */
public final class NodeErrors {
    private static final Logger LOGGER = LoggerFactory.getLogger(NodeErrors.class);

    private final Consumer<Throwable> onFatal;
    private volatile boolean isEnding;

    /**
     * Creates the error router.
     *
     * @param onFatal receives the error that terminated a component; may be called on any thread.
     */
    public NodeErrors(final Consumer<Throwable> onFatal) {
        this.onFatal = onFatal;
    }

    /** Marks the node as failed or closing. Later errors are expected, and are logged only at debug level. */
    public void onEnding() {
        isEnding = true;
    }

    /** The thread-safe handler for one component's errors. */
    public ErrorHandler of(final String component) {
        return error -> onError(component, error);
    }

    /**
     * Returns a factory for threads whose uncaught errors stop the node. Aeron writes an error to a mapped file before
     * it calls the error handler. On a full disk, that write fails and would silently terminate the thread.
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

    /**
     * Whether Aeron classifies the error as fatal. Aeron itself keeps running after such an error, but every later
     * election would fail until the node is restarted.
     */
    private static boolean isFatal(final Throwable error) {
        return error instanceof ClusterException cluster && cluster.category() == AeronException.Category.FATAL;
    }

    /** Detects a failure to persist a term, which the consensus module would retry a thousand times per second. */
    private static boolean isUnrecorded(final String component, final Throwable error) {
        return component.equals("consensus-module") && error instanceof IOException;
    }

    /** Detects the normal end of the log when a leader shuts down cleanly. The other members then elect a new one. */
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
