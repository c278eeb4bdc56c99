package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.runtime.Daemons;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends commands to the cluster asynchronously, keyed by subject, such as a deposit id. At most one command per subject
 * is in flight, and it is resent only after a delay, since its effect takes time to reach the ledger. Confined to one
 * thread; the blocking calls run on an executor.
 */
public final class ClusterCommands {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterCommands.class);
    private static final int MAX_IN_FLIGHT = 64;
    private static final int MAX_REMEMBERED = 10_000;
    private static final int THREADS = 4;
    private static final int MAX_QUEUED = 1_024;

    private final CommandGateway gateway;
    private final Executor executor;
    private final long retryMs;
    private final long timeoutNs;
    private final Runnable before;
    private final Runnable after;
    private final Map<String, CompletableFuture<CommandResult>> inFlight = new HashMap<>();
    private final Map<String, Long> notBeforeMs = new HashMap<>();
    private String problem;

    /**
     * Creates a sender.
     *
     * @param gateway null if the adapter has no key for the cluster.
     * @param executor runs the blocking calls.
     * @param retryMs the minimum interval between commands for the same subject.
     * @param timeoutMs the time to wait for an outcome.
     * @param before called before a command is sent; for tests.
     * @param after called once a command has an outcome; for tests.
     */
    public ClusterCommands(
            final CommandGateway gateway,
            final Executor executor,
            final long retryMs,
            final long timeoutMs,
            final Runnable before,
            final Runnable after) {
        this.gateway = gateway;
        this.executor = executor;
        this.retryMs = retryMs;
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.before = before;
        this.after = after;
    }

    /** Creates the thread pool that runs the blocking calls for all of an owner's commands. */
    public static ExecutorService threads(final String owner) {
        return Daemons.pool(owner + "-command", THREADS, MAX_QUEUED);
    }

    /** Returns the latest problem, for the health report; null if there is none. */
    public String problem() {
        return problem;
    }

    /** Sets the problem to report, or clears it if null. */
    public void problem(final String what) {
        problem = what;
    }

    /** Whether there is capacity, and no command for this subject is in flight or was sent within the retry delay. */
    public boolean mayBeSent(final String subject, final long nowMs) {
        return inFlight.size() < MAX_IN_FLIGHT
                && !inFlight.containsKey(subject)
                && nowMs >= notBeforeMs.getOrDefault(subject, Long.MIN_VALUE);
    }

    /** Sends a command if it {@linkplain #mayBeSent may be sent}, and returns how many were sent. */
    public int send(final String subject, final AdapterCommand command, final RequestId id, final long nowMs) {
        if (!mayBeSent(subject, nowMs)) {
            return 0;
        }
        if (gateway == null) {
            problem = "the adapter has no key for the cluster: set ADAPTER_KEY_FILE";
            return 0;
        }
        if (notBeforeMs.size() >= MAX_REMEMBERED) {
            notBeforeMs.clear();
        }
        notBeforeMs.put(subject, nowMs + retryMs);
        before.run();
        try {
            inFlight.put(
                    subject, CompletableFuture.supplyAsync(() -> gateway.execute(command, id, timeoutNs), executor));
            return 1;
        } catch (final RejectedExecutionException ex) {
            // The executor's queue is full. Commands from earlier sessions accumulate there while the cluster is
            // unreachable.
            problem = "the cluster does not answer: too many commands are waiting for it";
            return 0;
        }
    }

    /** Passes the received outcomes to the callback, and returns the number of commands that finished. */
    public int collect(final BiConsumer<String, CommandResult> onOutcome) {
        int work = 0;
        for (final Map.Entry<String, CompletableFuture<CommandResult>> entry :
                Map.copyOf(inFlight).entrySet()) {
            final CompletableFuture<CommandResult> response = entry.getValue();
            if (!response.isDone()) {
                continue;
            }
            work++;
            inFlight.remove(entry.getKey());
            if (response.isCompletedExceptionally()) {
                onFailure(entry.getKey(), response);
            } else {
                after.run();
                problem = null;
                onOutcome.accept(entry.getKey(), response.join());
            }
        }
        return work;
    }

    /** Records a failure. Retrying is safe whatever the cause, since the cluster executes the command only once. */
    private void onFailure(final String subject, final CompletableFuture<CommandResult> response) {
        response.whenComplete((result, failure) -> {
            final Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            problem = "the cluster does not answer: " + cause.getMessage();
            if (cause instanceof CommandFailedException) {
                LOGGER.warn("about={} no outcome yet, sending it again: {}", subject, cause.getMessage());
            } else {
                LOGGER.error("about={} a command failed, sending it again", subject, cause);
            }
        });
    }
}
