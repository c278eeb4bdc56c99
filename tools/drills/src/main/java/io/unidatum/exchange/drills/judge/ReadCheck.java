package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.SeenBalance;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.journal.Balance;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.ReplayedOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks reads of open orders and balances during journal replay. Each must show the account's state at its sequence,
 * which must meet the guaranteed minimum and lie on a command boundary.
 */
final class ReadCheck {
    private final JournalReplay replay;
    private final List<Violation> violations;
    private final ReadGuarantees promises;
    private final List<Operation> atSequence;
    private final Map<Long, ReplayedOrder> seenNow = new TreeMap<>();
    private int nextAt;

    ReadCheck(
            final List<Operation> operations,
            final ReadGuarantees promises,
            final JournalReplay replay,
            final List<Violation> violations) {
        this.replay = replay;
        this.promises = promises;
        this.violations = violations;
        atSequence = operations.stream()
                .filter(operation -> operation.isOk()
                        && (operation.kind() == Kind.READ_OPEN_ORDERS || operation.kind() == Kind.READ_BALANCE))
                .sorted(Comparator.comparingLong(read -> read.response().sequence()))
                .toList();
    }

    /**
     * Checks the reads that must be compared with the current replay state. Call this before replaying each command,
     * with that command's sequence range.
     */
    void before(final long firstSequence, final long lastSequence) {
        while (nextAt < atSequence.size() && atSequence.get(nextAt).response().sequence() < lastSequence) {
            final Operation read = atSequence.get(nextAt++);
            if (read.response().sequence() >= firstSequence) {
                add(
                        Violation.Kind.WRONG_READ,
                        read,
                        "it falls within the command of sequences " + firstSequence + " to " + lastSequence);
            } else {
                compare(read);
            }
        }
    }

    /** Checks that no read is stale or reflects a write that was sent after the read completed. */
    void checkTimes(final SequenceBounds bounds) {
        for (final Operation read : atSequence) {
            final long sequence = read.response().sequence();
            if (sequence >= bounds.firstAfter(read.completedNs())) {
                add(
                        Violation.Kind.FUTURE_READ,
                        read,
                        "a write sent after its response has sequence " + bounds.firstAfter(read.completedNs()));
            }
            if (sequence < promises.floor(read)) {
                add(Violation.Kind.STALE_READ, read, "it was promised to see " + promises.floor(read));
            }
        }
    }

    private void compare(final Operation read) {
        if (read.kind() == Kind.READ_OPEN_ORDERS) {
            compareOpenOrders(read);
        } else {
            compareBalances(read);
        }
    }

    private void compareOpenOrders(final Operation read) {
        final Map<Long, ReplayedOrder> open = replay.open(read.account());
        for (final SeenOrder seen : read.response().orders()) {
            final ReplayedOrder order = open.get(seen.orderId());
            if (order == null || !seen.equals(seen(order))) {
                add(
                        Violation.Kind.WRONG_READ,
                        read,
                        "it shows " + seen + ", in the journal it is " + (order == null ? "not open" : seen(order)));
                return;
            }
        }
        if (!read.response().truncated() && read.response().orders().size() != open.size()) {
            seenNow.clear();
            seenNow.putAll(open);
            read.response().orders().forEach(seen -> seenNow.remove(seen.orderId()));
            add(Violation.Kind.WRONG_READ, read, "it does not show the open orders " + seenNow.keySet());
        }
    }

    private void compareBalances(final Operation read) {
        final Map<String, Balance> seen = balances(read.response());
        final Map<String, Balance> journal = replay.balances(read.account());
        if (!seen.equals(journal)) {
            add(Violation.Kind.WRONG_READ, read, "it shows " + seen + ", in the journal they are " + journal);
        }
    }

    /** Returns the non-zero balances by asset. */
    static Map<String, Balance> balances(final RecordedResponse response) {
        final Map<String, Balance> seen = new TreeMap<>();
        for (final SeenBalance balance : response.balances()) {
            if (balance.available() != 0 || balance.held() != 0) {
                seen.put(balance.asset(), new Balance(balance.available(), balance.held()));
            }
        }
        return seen;
    }

    static SeenOrder seen(final ReplayedOrder order) {
        return new SeenOrder(order.accepted().orderId(), order.status(), order.filled(), order.leaves());
    }

    private void add(final Violation.Kind kind, final Operation read, final String text) {
        violations.add(new Violation(kind, read.describe() + ": " + text));
    }
}
