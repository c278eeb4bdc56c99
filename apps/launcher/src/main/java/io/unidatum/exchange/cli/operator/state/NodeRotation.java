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

    private final NodeClient client;
    private final Deque<MemberEndpoints> nodes;
    private final Duration timeout;
    private long minSequence;

    /**
     * Creates a rotation.
     *
     * @param nodes in order of preference.
     * @param timeout applies to each page.
     */
    NodeRotation(
            final NodeClient client,
            final Collection<MemberEndpoints> nodes,
            final long minSequence,
            final Duration timeout) {
        this.client = client;
        this.nodes = new ArrayDeque<>(nodes);
        this.minSequence = minSequence;
        this.timeout = timeout;
    }

    /** The sequence that every page must include. */
    long minSequence() {
        return minSequence;
    }

    /** Prefers the next node from now on, provided that it has reached the given sequence. */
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
     * @return empty if a node declines the query, and no other serves it.
     * @throws UserError if all nodes fail until the timeout.
     */
    Optional<StateExtract> query(final StateQuery query) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        long backoffNs = MIN_BACKOFF_NS;
        while (true) {
            final List<String> failures = new ArrayList<>();
            final Optional<StateExtract> extract = tryEach(query, failures);
            // Once a node has served the first page, the rest cannot come from the archives, so keep trying.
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
