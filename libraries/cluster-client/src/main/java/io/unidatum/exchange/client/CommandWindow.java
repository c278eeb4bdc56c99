package io.unidatum.exchange.client;

import io.aeron.Publication;
import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.sbe.order.BalancesDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Tracks the queries and unnumbered commands that are in flight, schedules sends and resends, and matches responses to
 * them by request id. It is independent of the session, single-threaded, and allocation free after warm-up.
 *
 * <p>A resend creates another copy of a command. The cluster caches the outcomes of executed commands, so the response
 * to any copy is normally final. Some rejects are not cached, however, and another copy may still succeed or may
 * already have succeeded under an earlier leader. The window therefore counts copies and responses, and reports such a
 * reject only once no other copy can have a different outcome.
 */
final class CommandWindow {
    private static final int SEND_LIMIT = 256;
    private static final int MAX_RESEND_DELAY_FACTOR = 8;

    private final Long2ObjectHashMap<PendingCommand> byKey;
    private final Consumer<PendingCommand> release;
    private final long resendIntervalNs;
    private final BatchEnvelope envelope = new BatchEnvelope();
    private PendingCommand head;
    private PendingCommand tail;
    private PendingCommand cursor;
    private int size;
    private long lastNowNs;
    private long lastBatch;

    CommandWindow(final int capacity, final long resendIntervalNs, final Consumer<PendingCommand> release) {
        this.byKey = new Long2ObjectHashMap<>(2 * capacity, 0.6f);
        this.resendIntervalNs = resendIntervalNs;
        this.release = release;
    }

    int size() {
        return size;
    }

    /** Appends a command, or a chain of commands submitted as a batch, to the window. */
    void add(final PendingCommand first) {
        final long batch = first.nextInBatch == null ? 0 : ++lastBatch;
        PendingCommand command = first;
        while (command != null) {
            final PendingCommand next = command.nextInBatch;
            command.nextInBatch = null;
            command.batch = batch;
            append(command);
            command = next;
        }
    }

    private void append(final PendingCommand command) {
        command.resendDelayNs = resendIntervalNs;
        command.previous = tail;
        if (tail == null) {
            head = command;
        } else {
            tail.next = command;
        }
        tail = command;
        size++;

        final long key = key(command.requestIdHigh, command.requestIdLow);
        PendingCommand sameKey = byKey.get(key);
        if (sameKey == null) {
            byKey.put(key, command);
            command.isQueued = true;
            if (cursor == null) {
                cursor = command;
            }
        } else {
            // Park the command: responses to two in-flight commands with the same id would be indistinguishable.
            while (sameKey.nextWithSameId != null) {
                sameKey = sameKey.nextWithSameId;
            }
            sameKey.nextWithSameId = command;
            command.isParked = true;
        }
    }

    /** Sends, in order, the commands not yet sent in this term, until an offer fails or the send limit is reached. */
    int send(final CommandTransport transport, final long nowNs) {
        lastNowNs = nowNs;
        int sent = 0;
        while (cursor != null && sent < SEND_LIMIT) {
            if (cursor.isQueued) {
                final PendingCommand end = cursor.batch == 0 ? cursor.next : envelope.gather(cursor);
                final boolean isAlone = cursor.batch == 0 || envelope.count() == 1;
                final long result = isAlone
                        ? transport.offer(cursor.buffer, 0, cursor.length)
                        : transport.offer(envelope.buffer(), 0, envelope.length());
                if (result <= 0) {
                    onNotSent(end, result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION);
                    break;
                }
                sent += onSent(end, nowNs);
                cursor = end;
            } else {
                cursor = cursor.next;
            }
        }
        return sent;
    }

    /** Fails expired commands and resends those whose response is overdue. Call every few milliseconds. */
    int tick(final CommandTransport transport, final boolean isReady, final long nowNs) {
        lastNowNs = nowNs;
        int work = 0;
        boolean mayResend = isReady;
        PendingCommand command = head;
        while (command != null) {
            final PendingCommand next = command.next;
            if (command.deadlineNs - nowNs <= 0) {
                fail(command);
                work++;
            } else if (mayResend && isResendDue(command, nowNs)) {
                if (transport.offer(command.buffer, 0, command.length) > 0) {
                    command.onSent(nowNs);
                    command.resendDelayNs =
                            Math.min(2 * command.resendDelayNs, MAX_RESEND_DELAY_FACTOR * resendIntervalNs);
                    work++;
                } else {
                    mayResend = false;
                }
            }
            command = next;
        }
        return work;
    }

    /** Fails the commands that were never sent, and so had no effect, when the cluster is unreachable for too long. */
    int failUnsent(final boolean keepsCancels) {
        int work = 0;
        PendingCommand command = head;
        while (command != null) {
            final PendingCommand next = command.next;
            if (!command.wasSent && !command.isParked && !(keepsCancels && command.isCancel)) {
                fail(command);
                work++;
            }
            command = next;
        }
        return work;
    }

    void prolongCancels(final long pauseNs, final long nowNs) {
        for (PendingCommand command = head; command != null; command = command.next) {
            command.prolongIfCancel(pauseNs, nowNs);
        }
    }

    /** Queues all commands for resending after a leader or session change, because earlier copies may be lost. */
    void onNewTerm() {
        for (PendingCommand command = head; command != null; command = command.next) {
            command.onNewTerm(resendIntervalNs);
            command.isQueued = !command.isParked;
        }
        cursor = head;
    }

    /** Handles an outcome, which may come from a former leader. */
    void onOutcome(final CommandOutcomeDecoder outcome, final boolean isCurrentTerm) {
        final PendingCommand command = find(outcome.requestIdHigh(), outcome.requestIdLow());
        if (command == null) {
            return;
        }
        if (isCurrentTerm) {
            command.responses++;
        } else if (command.earlierOutstanding > 0) {
            command.earlierOutstanding--;
        }

        final RejectReason reason = outcome.rejectReason();
        if (RejectMemory.holdsForEveryCopy(reason)
                && !RejectMemory.isRefusedPayment(outcome.commandTemplateId(), reason)) {
            complete(command, outcome);
        } else if (command.copies > command.responses) {
            command.isHolding = isCurrentTerm;
        } else if (command.earlierOutstanding == 0) {
            complete(command, outcome);
        } else if (isCurrentTerm) {
            if (precedesDeduplication(reason)) {
                fail(command);
            } else {
                complete(command, outcome);
            }
        }
    }

    /** Handles the response to a balances query. The response to any copy of the query is acceptable. */
    void onBalances(final BalancesDecoder response) {
        final PendingCommand command = find(response.requestIdHigh(), response.requestIdLow());
        if (command != null && command.listener instanceof FutureBalances query) {
            remove(command);
            query.onBalances(BalancesPage.of(response));
        }
    }

    /** Handles the response to a TestOrder, as {@link #onBalances} does. */
    void onOrderTested(final OrderTestedDecoder response) {
        final PendingCommand command = find(response.requestIdHigh(), response.requestIdLow());
        if (command != null && command.listener instanceof FutureVerdict test) {
            remove(command);
            test.onTested(response);
        }
    }

    /** Handles the response to a journal end query, as {@link #onBalances} does. */
    void onClusterTime(final ClusterTimeDecoder response) {
        final PendingCommand command = find(response.requestIdHigh(), response.requestIdLow());
        if (command != null && command.listener instanceof FutureJournalEnd query) {
            remove(command);
            query.onEnd(response.lastSequence());
        }
    }

    /**
     * Handles the rejection of a whole batch. None of its commands was executed, so they are resent individually.
     *
     * @param isCurrentTerm false if the response came from a former leader.
     */
    void onBatchRefused(final long batch, final boolean isCurrentTerm) {
        for (PendingCommand command = head; command != null; command = command.next) {
            if (command.batch == batch) {
                command.onBatchRefused(isCurrentTerm, lastNowNs);
            }
        }
    }

    /** Fails all commands as if their deadlines had passed. */
    void failAll() {
        while (head != null) {
            fail(head);
        }
    }

    private PendingCommand find(final long requestIdHigh, final long requestIdLow) {
        final PendingCommand command = byKey.get(key(requestIdHigh, requestIdLow));
        return command != null && command.requestIdHigh == requestIdHigh && command.requestIdLow == requestIdLow
                ? command
                : null;
    }

    private int onSent(final PendingCommand end, final long nowNs) {
        int sent = 0;
        for (PendingCommand command = cursor; command != end; command = command.next) {
            if (command.isQueued) {
                command.onSent(nowNs);
                sent++;
            }
        }
        return sent;
    }

    private void onNotSent(final PendingCommand end, final boolean isBackPressured) {
        for (PendingCommand command = cursor; command != end; command = command.next) {
            command.wasBackPressured = isBackPressured;
        }
    }

    private static boolean isResendDue(final PendingCommand command, final long nowNs) {
        return !command.isQueued && !command.isParked && !command.isHolding && command.nextSendNs - nowNs <= 0;
    }

    /** Whether a later copy can receive this reject even though an earlier copy was executed. */
    private static boolean precedesDeduplication(final RejectReason reason) {
        return reason == RejectReason.EXPIRED_COMMAND || reason == RejectReason.NOT_AUTHORISED;
    }

    private void complete(final PendingCommand command, final CommandOutcomeDecoder outcome) {
        final CommandListener listener = command.listener;
        remove(command);
        Listeners.complete(listener, outcome);
    }

    private void fail(final PendingCommand command) {
        final CommandListener listener = command.listener;
        final CommandFailure failure;
        if (command.wasSent || command.isParked) {
            failure = CommandFailure.IN_DOUBT;
        } else {
            failure = command.wasBackPressured ? CommandFailure.BACK_PRESSURED : CommandFailure.UNAVAILABLE;
        }
        remove(command);
        Listeners.fail(listener, failure);
    }

    private void remove(final PendingCommand command) {
        if (cursor == command) {
            cursor = command.next;
        }
        if (command.previous == null) {
            head = command.next;
        } else {
            command.previous.next = command.next;
        }
        if (command.next == null) {
            tail = command.previous;
        } else {
            command.next.previous = command.previous;
        }
        size--;

        final long key = key(command.requestIdHigh, command.requestIdLow);
        if (command.isParked) {
            PendingCommand before = byKey.get(key);
            while (before.nextWithSameId != command) {
                before = before.nextWithSameId;
            }
            before.nextWithSameId = command.nextWithSameId;
        } else if (command.nextWithSameId != null) {
            // The next tick sends the parked command. Earlier copies with its id may have been executed.
            command.nextWithSameId.isParked = false;
            command.nextWithSameId.wasSent |= command.wasSent;
            command.nextWithSameId.earlierOutstanding = command.earlierOutstanding + command.copies - command.responses;
            command.nextWithSameId.nextSendNs = lastNowNs;
            byKey.put(key, command.nextWithSameId);
        } else {
            byKey.remove(key);
        }
        command.clear();
        release.accept(command);
    }

    private static long key(final long high, final long low) {
        return high ^ Long.rotateLeft(low, 32);
    }
}
