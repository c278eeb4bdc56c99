package io.unidatum.exchange.cli.operator.state;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Requests the pages of one query, moving on to the next node whenever one fails. Not thread safe. */
final class NodeRotation {
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final StateQueryClient client;
    private final Deque<MemberEndpoints> nodes;
    private final Duration timeout;
    private long minSequence;

    /**
     * Creates a rotation.
     *
     * @param nodes the nodes to query, in order of preference.
     * @param timeout the maximum time to wait for each page.
     */
    NodeRotation(
            final StateQueryClient client,
            final Collection<MemberEndpoints> nodes,
            final long minSequence,
            final Duration timeout) {
        this.client = client;
        this.nodes = new ArrayDeque<>(nodes);
        this.minSequence = minSequence;
        this.timeout = timeout;
    }

    /** Returns the journal sequence that a node must have reached before it serves a page. */
    long minSequence() {
        return minSequence;
    }

    /** Switches to the next node for subsequent pages, and requires them to reflect at least the given sequence. */
    void continueElsewhere(final long sequence) {
        minSequence = sequence;
        rotate();
    }

    private void rotate() {
        nodes.addLast(nodes.removeFirst());
    }

    /**
     * Requests a page.
     *
     * @return the page, or empty if at least one node declines the query and no other node serves it.
     * @throws UserError if all nodes fail until the timeout.
     */
    Optional<StateExtract> query(final StateQuery query) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        long backoffNs = MIN_BACKOFF_NS;
        while (true) {
            final List<String> failures = new ArrayList<>();
            final Optional<StateExtract> extract = tryEach(query, failures);
            // If a node declines the first page, the caller can read the archives instead. That is not possible for
            // later pages, so keep retrying the nodes that failed.
            final boolean isDeclined =
                    failures.size() < nodes.size() && query.from().equals(StateQuery.Cursor.START);
            if (extract.isPresent() || isDeclined || failures.isEmpty()) {
                return extract;
            }
            if (System.nanoTime() - deadlineNs >= 0 || Thread.currentThread().isInterrupted()) {
                throw new UserError("the state of the exchange cannot be read now: " + String.join("; ", failures));
            }
            LockSupport.parkNanos(backoffNs);
            backoffNs = Math.min(2 * backoffNs, MAX_BACKOFF_NS);
        }
    }

    private Optional<StateExtract> tryEach(final StateQuery query, final List<String> failures) {
        for (int i = 0; i < nodes.size(); i++) {
            final MemberEndpoints node = nodes.getFirst();
            try {
                final Optional<StateExtract> extract = client.query(node, query, minSequence);
                if (extract.isPresent()) {
                    return extract;
                }
            } catch (final IOException ex) {
                failures.add("node " + node.memberId() + ": " + ex.getMessage());
            }
            rotate();
        }
        return Optional.empty();
    }
}
