package io.unidatum.exchange.client;

import io.aeron.Publication;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.protocol.MessagePacker;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Consumer;

/**
 * Numbers commands in the order of their submission, sends them in groups, and matches outcomes to numbers. It is
 * independent of the session, single-threaded, and allocation free.
 *
 * <p>The cluster executes the numbers of an epoch in ascending order and at most once, and the first outcome of a
 * number is final. So a resend needs no bookkeeping: it goes back to the oldest unanswered number and repeats
 * everything from there. A command gets its number when it is first sent. Until then it waits in a list, and is known
 * to have no effect.
 */
final class NumberedWindow {
    private static final int MAX_RESEND_DELAY_FACTOR = 8;

    private final CommandGroupWriter group = new CommandGroupWriter();
    private final Consumer<PendingCommand> release;
    private final long resendIntervalNs;

    /** The unanswered commands by number, from {@link #oldestNumber} up to {@link #nextNumber}; null elsewhere. */
    private final PendingCommand[] sent;

    private PendingCommand firstWaiting;
    private PendingCommand lastWaiting;
    private int size;
    private long epoch;
    private long oldestNumber = 1;
    private long nextNumber = 1;

    /** The number to send next. It is below {@link #nextNumber} during a resend. */
    private long cursor = 1;

    private long resendDelayNs;

    /** No command expires earlier, which saves most ticks from visiting the commands. */
    private long earliestDeadlineNs;

    private boolean isBackPressured;

    /**
     * Creates an empty window.
     *
     * @param capacity the number of outcomes that the cluster keeps for this sender; a power of two.
     */
    NumberedWindow(final int capacity, final long resendIntervalNs, final Consumer<PendingCommand> release) {
        this.sent = new PendingCommand[capacity];
        this.resendIntervalNs = resendIntervalNs;
        this.resendDelayNs = resendIntervalNs;
        this.release = release;
    }

    /** The number of commands that are waiting or unanswered. */
    int size() {
        return size;
    }

    long epoch() {
        return epoch;
    }

    /** Starts numbering from 1. The previous epoch, if any, must have ended. */
    void beginEpoch(final long newEpoch) {
        epoch = newEpoch;
        oldestNumber = 1;
        nextNumber = 1;
        onNewTerm();
    }

    /** Appends a command, or a chain of commands submitted as a batch, to those that wait for a number. */
    void add(final PendingCommand first) {
        if (size == 0 || first.deadlineNs - earliestDeadlineNs < 0) {
            earliestDeadlineNs = first.deadlineNs;
        }
        for (PendingCommand command = first; command != null; command = command.nextInBatch) {
            first.submittedCommands++;
            first.submittedLength += MessagePacker.maxPackedLength(command.length);
            appendWaiting(command);
            size++;
        }
    }

    /** Removes the oldest waiting command or batch, and returns it as it was added; null if there is none. */
    PendingCommand takeWaiting() {
        final PendingCommand first = firstWaiting;
        for (PendingCommand command = first; command != null; command = command.nextInBatch) {
            pollWaiting();
            size--;
        }
        return first;
    }

    /** Sends one group, if there is anything to send. Returns the number of its commands. */
    int send(final CommandTransport transport, final long nowNs) {
        cursor = Math.max(cursor, oldestNumber);
        while (cursor < nextNumber && sent[index(cursor)] == null) {
            cursor++;
        }
        if (cursor == nextNumber && firstWaiting == null) {
            return 0;
        }
        if (cursor - oldestNumber == sent.length || !fillGroup()) {
            isBackPressured = true;
            return 0;
        }
        final long result = transport.offer(group.buffer(), 0, group.length());
        isBackPressured = result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION;
        if (result <= 0) {
            return 0;
        }
        final int count = group.count();
        for (int i = 0; i < count; i++, cursor++) {
            if (cursor == nextNumber) {
                sent[index(nextNumber++)] = pollWaiting();
            }
            final PendingCommand command = sent[index(cursor)];
            command.copies++;
            command.nextSendNs = nowNs + resendDelayNs;
        }
        return count;
    }

    /** Fails expired commands, and starts a resend if a response is overdue. Call every few milliseconds. */
    int tick(final long nowNs) {
        int work = size > 0 && earliestDeadlineNs - nowNs <= 0 ? failExpired(nowNs) : 0;
        if (oldestNumber < cursor && sent[index(oldestNumber)].nextSendNs - nowNs <= 0) {
            cursor = oldestNumber;
            resendDelayNs = Math.min(2 * resendDelayNs, MAX_RESEND_DELAY_FACTOR * resendIntervalNs);
            work++;
        }
        return work;
    }

    /** Starts a resend after a leader or session change, because earlier copies may be lost. */
    void onNewTerm() {
        cursor = oldestNumber;
        resendDelayNs = resendIntervalNs;
    }

    /**
     * Completes the commands of a group of this epoch that was not refused. The response may come from a former leader.
     *
     * @return false if the cluster has discarded a number before its only copy arrived, so that the epoch is unusable.
     */
    boolean onOutcomes(final GroupOutcomeReader response) {
        final long firstNumber = response.firstNumber();
        final int count = response.count();
        boolean isInStep = true;
        for (int i = 0; i < count; i++) {
            final PendingCommand command = find(firstNumber + i);
            if (command == null) {
                continue;
            }
            removeSent(firstNumber + i);
            resendDelayNs = resendIntervalNs;
            final CommandOutcomeDecoder outcome = response.outcome(i);
            if (!response.rejectsNumber(i)) {
                Listeners.complete(finish(command), outcome);
            } else if (outcome.rejectReason() == RejectReason.PASSED_OVER) {
                Listeners.fail(finish(command), CommandFailure.BACK_PRESSURED);
            } else {
                isInStep &= command.copies > 1;
                Listeners.fail(finish(command), CommandFailure.IN_DOUBT);
            }
        }
        return isInStep;
    }

    /**
     * Ends the epoch because the cluster has refused a group, after which it executes nothing of the epoch.
     *
     * <p>If that was the only copy of the group's first command, then every copy of a higher number followed it. Those
     * commands had no effect, and wait for the next epoch. Any other command may have been executed before the refusal.
     */
    void onRefused(final long firstNumber) {
        final PendingCommand first = find(firstNumber);
        if (first != null && first.copies == 1) {
            while (nextNumber > firstNumber) {
                final PendingCommand command = sent[index(--nextNumber)];
                if (command != null) {
                    sent[index(nextNumber)] = null;
                    command.copies = 0;
                    prependWaiting(command);
                }
            }
        }
        failSent();
    }

    /** Ends the epoch. Its unanswered commands are in doubt, and are never sent again. */
    void failSent() {
        while (oldestNumber < nextNumber) {
            failSent(oldestNumber);
        }
        cursor = nextNumber;
    }

    /** Fails the commands that have no number, and so had no effect. */
    int failWaiting(final boolean keepsCancels) {
        final int before = size;
        final PendingCommand last = lastWaiting;
        for (boolean isDone = last == null; !isDone; ) {
            final PendingCommand command = pollWaiting();
            isDone = command == last;
            if (keepsCancels && command.isCancel) {
                appendWaiting(command);
            } else {
                failWaiting(command);
            }
        }
        return before - size;
    }

    void prolongCancels(final long pauseNs, final long nowNs) {
        for (long number = oldestNumber; number < nextNumber; number++) {
            if (sent[index(number)] != null) {
                sent[index(number)].prolongIfCancel(pauseNs, nowNs);
            }
        }
        for (PendingCommand command = firstWaiting; command != null; command = command.next) {
            command.prolongIfCancel(pauseNs, nowNs);
        }
    }

    /** Packs consecutive commands from the cursor on. Returns false if the window has no room for the first. */
    private boolean fillGroup() {
        group.begin(epoch, cursor, oldestNumber);
        PendingCommand waiting = firstWaiting;
        for (long number = cursor; number - oldestNumber < sent.length; number++) {
            final PendingCommand command = number < nextNumber ? sent[index(number)] : waiting;
            if (command == null
                    || wouldSplitBatch(command, number)
                    || !group.add(command.buffer, 0, command.length, command.identity)) {
                break;
            }
            if (number >= nextNumber) {
                waiting = command.next;
            }
        }
        return group.count() > 0;
    }

    /** A batch stays in one group, so that no other sender's command is executed in the middle of it. */
    private boolean wouldSplitBatch(final PendingCommand command, final long number) {
        if (command.submittedCommands <= 1) {
            return false;
        }
        return number + command.submittedCommands - oldestNumber > sent.length
                || group.count() + command.submittedCommands > CommandRules.MAX_GROUP_COMMANDS
                || group.count() > 0 && group.length() + command.submittedLength > CommandRules.MAX_GROUP_LENGTH;
    }

    private int failExpired(final long nowNs) {
        final int before = size;
        earliestDeadlineNs = nowNs + Long.MAX_VALUE;
        for (long number = oldestNumber; number < nextNumber; number++) {
            final PendingCommand command = sent[index(number)];
            if (command != null && checkDeadline(command, nowNs)) {
                failSent(number);
            }
        }
        PendingCommand command = firstWaiting;
        firstWaiting = null;
        lastWaiting = null;
        while (command != null) {
            final PendingCommand next = command.next;
            command.next = null;
            if (checkDeadline(command, nowNs)) {
                failWaiting(command);
            } else {
                appendWaiting(command);
            }
            command = next;
        }
        return before - size;
    }

    /** Returns true if the command has expired. Otherwise its deadline counts towards the earliest. */
    private boolean checkDeadline(final PendingCommand command, final long nowNs) {
        if (command.deadlineNs - nowNs <= 0) {
            return true;
        }
        if (command.deadlineNs - earliestDeadlineNs < 0) {
            earliestDeadlineNs = command.deadlineNs;
        }
        return false;
    }

    private void failSent(final long number) {
        final PendingCommand command = sent[index(number)];
        removeSent(number);
        Listeners.fail(finish(command), CommandFailure.IN_DOUBT);
    }

    private void failWaiting(final PendingCommand command) {
        Listeners.fail(finish(command), isBackPressured ? CommandFailure.BACK_PRESSURED : CommandFailure.UNAVAILABLE);
    }

    /** Releases the slot of a command that has left the ring or the list, and returns its listener. */
    private CommandListener finish(final PendingCommand command) {
        final CommandListener listener = command.listener;
        size--;
        command.clear();
        release.accept(command);
        return listener;
    }

    private PendingCommand find(final long number) {
        return number >= oldestNumber && number < nextNumber ? sent[index(number)] : null;
    }

    private void removeSent(final long number) {
        sent[index(number)] = null;
        while (oldestNumber < nextNumber && sent[index(oldestNumber)] == null) {
            oldestNumber++;
        }
    }

    private int index(final long number) {
        return (int) number & sent.length - 1;
    }

    private void appendWaiting(final PendingCommand command) {
        if (lastWaiting == null) {
            firstWaiting = command;
        } else {
            lastWaiting.next = command;
        }
        lastWaiting = command;
    }

    private void prependWaiting(final PendingCommand command) {
        command.next = firstWaiting;
        firstWaiting = command;
        if (lastWaiting == null) {
            lastWaiting = command;
        }
    }

    private PendingCommand pollWaiting() {
        final PendingCommand command = firstWaiting;
        firstWaiting = command.next;
        command.next = null;
        if (firstWaiting == null) {
            lastWaiting = null;
        }
        return command;
    }
}
