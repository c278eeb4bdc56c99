package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.protocol.RejectMemory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/** The adapter's cluster session, authenticated with the adapter key. Thread safe. */
public final class AdapterClient implements CommandGateway, AutoCloseable {
    private static final int WINDOW = 256;

    /**
     * The validity period of a command. It is well below the cluster's 30 s limit, because the client can only estimate
     * the cluster time.
     */
    private static final long VALID_FOR_NS = TimeUnit.SECONDS.toNanos(20);

    private static final long ATTEMPT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    private final ClusterClient client;
    private volatile boolean closed;

    private AdapterClient(final ClusterClient client) {
        this.client = client;
    }

    /**
     * Starts the session in the background. The caller sets the context's members, key and media driver, and this
     * method sets the other fields.
     */
    public static AdapterClient launch(final ClusterClientContext context) {
        context.windowSize = WINDOW;
        context.threadName = "adapter-client";
        return new AdapterClient(ClusterClient.launch(context));
    }

    @Override
    public CommandResult execute(final AdapterCommand command, final RequestId id, final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[ClusterClient.MAX_COMMAND_LENGTH]);
        boolean inDoubt = false;
        CommandResult transientReject = null;
        long pauseNs = FIRST_PAUSE_NS;
        while (true) {
            final long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0 || closed || Thread.currentThread().isInterrupted()) {
                if (transientReject != null && !inDoubt) {
                    return transientReject;
                }
                throw new CommandFailedException(inDoubt ? CommandFailure.IN_DOUBT : CommandFailure.UNAVAILABLE);
            }
            try {
                final int length = command.encode(buffer, id, client.clusterTimeNs() + VALID_FOR_NS);
                final CommandResult result = client.call(buffer, 0, length, Math.min(leftNs, ATTEMPT_NS));
                if (!RejectMemory.isTransient(result.rejectReason())) {
                    return result;
                }
                transientReject = result;
            } catch (final CommandFailedException ex) {
                inDoubt |= ex.failure() == CommandFailure.IN_DOUBT;
            }
            LockSupport.parkNanos(Math.min(pauseNs, Math.max(0, deadlineNs - System.nanoTime())));
            pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
        }
    }

    @Override
    public BalancesPage balances(final long cursor, final long timeoutNs) {
        return join(client.balances(cursor, timeoutNs));
    }

    @Override
    public long journalEnd(final long timeoutNs) {
        return join(client.journalEnd(timeoutNs));
    }

    private static <T> T join(final CompletableFuture<T> response) {
        try {
            return response.join();
        } catch (final CompletionException ex) {
            if (ex.getCause() instanceof CommandFailedException failed) {
                throw new CommandFailedException(failed.failure());
            }
            throw new IllegalStateException(ex.getCause().getMessage(), ex.getCause());
        }
    }

    @Override
    public long clusterTimeNs() {
        return client.clusterTimeNs();
    }

    @Override
    public boolean isConnected() {
        return client.status().connected();
    }

    @Override
    public void close() {
        closed = true;
        client.close();
    }
}
