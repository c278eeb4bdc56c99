package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.ReplayedOrder;
import java.util.Comparator;
import java.util.List;

/**
 * Checks single-order reads during journal replay. A read carries the sequence of the order's last event. It must show
 * the state after that event's command, and the order must not have changed again up to the read's guaranteed minimum
 * sequence.
 */
final class OrderReadCheck {
    private final JournalReplay replay;
    private final List<Violation> violations;
    private final ReadGuarantees promises;
    private final List<Operation> bySequence;
    private final List<Operation> byPromise;
    private int nextAt;
    private int nextPromised;

    OrderReadCheck(
            final List<Operation> operations,
            final ReadGuarantees promises,
            final JournalReplay replay,
            final List<Violation> violations) {
        this.replay = replay;
        this.promises = promises;
        this.violations = violations;
        byPromise = operations.stream()
                .filter(operation -> operation.isOk() && operation.kind() == Kind.READ_ORDER)
                .sorted(Comparator.comparingLong(promises::floor))
                .toList();
        bySequence = byPromise.stream()
                .filter(read -> !isMissing(read))
                .sorted(Comparator.comparingLong(read -> read.response().sequence()))
                .toList();
    }

    /**
     * Checks the reads that must be compared with the current replay state. Call this before replaying each command,
     * with that command's sequence range.
     */
    void before(final long firstSequence, final long lastSequence) {
        while (nextAt < bySequence.size() && bySequence.get(nextAt).response().sequence() < firstSequence) {
            compare(bySequence.get(nextAt++));
        }
        while (nextPromised < byPromise.size() && promises.floor(byPromise.get(nextPromised)) < lastSequence) {
            checkPromise(byPromise.get(nextPromised++));
        }
    }

    /** Checks that no read reflects a write that was sent after the read completed. */
    void checkTimes(final SequenceBounds bounds) {
        for (final Operation read : bySequence) {
            final long first = bounds.firstAfter(read.completedNs());
            if (read.response().sequence() >= first) {
                add(Violation.Kind.FUTURE_READ, read, "a write sent after its response has sequence " + first);
            }
        }
    }

    private void compare(final Operation read) {
        final ReplayedOrder order = replay.order(read.request().orderId());
        final SeenOrder seen = read.response().order();
        if (order == null || !seen.equals(ReadCheck.seen(order))) {
            add(
                    Violation.Kind.WRONG_READ,
                    read,
                    "it shows " + seen + ", in the journal it is "
                            + (order == null ? "not there" : ReadCheck.seen(order)));
        }
    }

    private void checkPromise(final Operation read) {
        final ReplayedOrder order = replay.order(read.request().orderId());
        if (order == null || order.accepted().account() != read.account()) {
            return;
        }
        if (isMissing(read)) {
            add(
                    Violation.Kind.STALE_READ,
                    read,
                    "it did not find the order, which is there since sequence "
                            + order.accepted().sequence() + "; it was promised to see " + promises.floor(read));
        } else if (order.lastSequence() > read.response().sequence()) {
            add(
                    Violation.Kind.STALE_READ,
                    read,
                    "the order had changed at sequence " + order.lastSequence() + "; it was promised to see "
                            + promises.floor(read));
        }
    }

    private static boolean isMissing(final Operation read) {
        return read.response().orders().isEmpty();
    }

    private void add(final Violation.Kind kind, final Operation read, final String text) {
        violations.add(new Violation(kind, read.describe() + ": " + text));
    }
}
