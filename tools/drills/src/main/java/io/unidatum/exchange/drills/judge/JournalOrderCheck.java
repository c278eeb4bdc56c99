package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.journal.Contradiction;
import io.unidatum.exchange.drills.journal.Effect;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.JournaledCommand;
import io.unidatum.exchange.drills.journal.ReplayedOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Uses the journal as the proposed total order of a history, and verifies it in one pass: every response must match the
 * journal, and the order must be consistent with real time. Not thread safe.
 */
public final class JournalOrderCheck {
    private final JournalReplay replay = new JournalReplay();
    private final Map<String, Operation> writes = new HashMap<>();
    private final Map<Long, Effect> effects = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();
    private final List<Operation> operations;
    private final ReadCheck reads;
    private final OrderReadCheck orderReads;

    private JournalOrderCheck(final List<Operation> operations) {
        this.operations = operations;
        final ReadGuarantees promises = new ReadGuarantees(operations);
        reads = new ReadCheck(operations, promises, replay, violations);
        orderReads = new OrderReadCheck(operations, promises, replay, violations);
        for (final Operation operation : operations) {
            if (!operation.kind().isRead()) {
                writes.put(operation.request().requestId(), operation);
            }
        }
    }

    /** Verifies a history against the complete journal. */
    public static JournalOrderCheck verify(final List<Operation> operations, final Journal journal) {
        final JournalOrderCheck witness = new JournalOrderCheck(operations);
        witness.run(journal);
        return witness;
    }

    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** Returns the effects by operation id. Operations without an effect are absent. */
    public Map<Long, Effect> effects() {
        return effects;
    }

    /** The orders and balances at the journal's end. */
    public JournalReplay replay() {
        return replay;
    }

    private void run(final Journal journal) {
        for (final JournaledCommand command : journal.commands()) {
            reads.before(command.firstSequence(), command.lastSequence());
            orderReads.before(command.firstSequence(), command.lastSequence());
            for (final JournalEvent event : command.events()) {
                replay.apply(event);
            }
            final Operation operation = writes.get(command.requestId());
            if (operation != null) {
                attribute(operation, command);
            }
        }
        reads.before(Long.MAX_VALUE, Long.MAX_VALUE);
        orderReads.before(Long.MAX_VALUE, Long.MAX_VALUE);
        replay.contradictions().forEach(found -> violations.add(new Violation(kind(found.kind()), found.text())));
        replay.imbalances().forEach(text -> violations.add(new Violation(Violation.Kind.NOT_CONSERVED, text)));
        final SequenceBounds bounds = new SequenceBounds(List.copyOf(effects.values()));
        reads.checkTimes(bounds);
        orderReads.checkTimes(bounds);
        final ResponseCheck responses = new ResponseCheck(journal, replay, bounds, violations);
        for (final Operation operation : operations) {
            if (!operation.kind().isRead()) {
                responses.check(operation, effects.get(operation.id()));
            }
        }
    }

    private void attribute(final Operation operation, final JournaledCommand command) {
        final Effect before = effects.get(operation.id());
        if (before != null) {
            violations.add(new Violation(
                    Violation.Kind.DOUBLED,
                    operation.describe() + " took effect at sequence " + before.firstSequence() + " and again at "
                            + command.firstSequence()));
            return;
        }
        effects.put(operation.id(), new Effect(operation, command, seen(operation.kind(), command)));
    }

    private SeenOrder seen(final Kind kind, final JournaledCommand command) {
        for (final JournalEvent event : command.events()) {
            final long orderId;
            if (kind == Kind.NEW && event instanceof JournalEvent.Accepted accepted) {
                orderId = accepted.orderId();
            } else if (kind == Kind.CANCEL && event instanceof JournalEvent.Cancelled cancelled) {
                orderId = cancelled.orderId();
            } else if (kind == Kind.AMEND && event instanceof JournalEvent.Amended amended) {
                orderId = amended.orderId();
            } else {
                continue;
            }
            final ReplayedOrder order = replay.order(orderId);
            return order == null ? null : ReadCheck.seen(order);
        }
        return null;
    }

    private static Violation.Kind kind(final Contradiction.Kind kind) {
        return switch (kind) {
            case DOUBLED -> Violation.Kind.DOUBLED;
            case RESURRECTED -> Violation.Kind.RESURRECTED;
            case WRONG -> Violation.Kind.NOT_CONSERVED;
        };
    }
}
