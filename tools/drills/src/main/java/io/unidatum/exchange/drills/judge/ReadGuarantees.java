package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Computes the minimum sequence that each read must reflect, as specified in docs/developers/rest-api.md. It is the
 * maximum of the read's {@code min_sequence} and the sequences of all responses that the same gateway incarnation had
 * returned to the account before the read was sent.
 */
final class ReadGuarantees {
    private final Map<Long, Long> floors = new HashMap<>();

    /** Computes the minimum sequences for a complete history. */
    ReadGuarantees(final List<Operation> operations) {
        final Map<String, List<Operation>> groups = new HashMap<>();
        for (final Operation operation : operations) {
            if (operation.isOk()) {
                groups.computeIfAbsent(operation.gateway() + " " + operation.account(), key -> new ArrayList<>())
                        .add(operation);
            }
        }
        groups.values().forEach(this::addGroup);
    }

    /** Returns the minimum sequence that a read must reflect, or 0 if there is none. */
    long floor(final Operation read) {
        return floors.getOrDefault(read.id(), read.request().minSequence());
    }

    private void addGroup(final List<Operation> group) {
        group.sort(Comparator.comparingLong(Operation::invokedNs));
        final PriorityQueue<Operation> pending = new PriorityQueue<>(Comparator.comparingLong(Operation::completedNs));
        long reached = 0;
        for (final Operation operation : group) {
            while (!pending.isEmpty() && pending.peek().completedNs() < operation.invokedNs()) {
                reached = Math.max(reached, pending.poll().response().sequence());
            }
            if (operation.kind().isRead()) {
                floors.put(operation.id(), Math.max(reached, operation.request().minSequence()));
            }
            pending.add(operation);
        }
    }
}
