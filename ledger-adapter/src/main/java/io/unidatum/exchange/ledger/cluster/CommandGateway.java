package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandResult;

/** Sends the adapter's commands to the cluster. Tests substitute a fake. Thread safe. */
public interface CommandGateway {
    /**
     * Sends a command and blocks until it has an outcome, retrying with the same request id until the timeout. Do not
     * call it on a latency-sensitive thread.
     *
     * @param id the request id. For 30 s the cluster returns the first outcome for a repeated id. After that, the
     *     command's subject (a deposit id, a withdrawal's state) must prevent it from taking effect twice.
     * @param timeoutNs the total time for all attempts.
     * @return the outcome. Transient rejections, caused by timing or load, are retried until the timeout.
     * @throws CommandFailedException if there is no outcome in time; IN_DOUBT if the command may have been executed.
     */
    CommandResult execute(AdapterCommand command, RequestId id, long timeoutNs);

    /**
     * Requests a page of balances and blocks until the response arrives.
     *
     * @param cursor 0 for the first page, or else the cursor from the previous page.
     * @param timeoutNs how long to wait.
     * @throws CommandFailedException on timeout.
     * @throws IllegalStateException if the cluster refuses it.
     */
    default BalancesPage balances(final long cursor, final long timeoutNs) {
        throw new IllegalStateException("this session cannot ask for balances");
    }

    /** Returns the sequence of the journal's last event. It blocks and fails as {@link #balances} does. */
    default long journalEnd(final long timeoutNs) {
        return balances(0, timeoutNs).sequence();
    }

    /** An estimate of the cluster's time, in ns since 1970. */
    long clusterTimeNs();

    /** Whether the session is connected to a responsive leader. */
    boolean isConnected();
}
