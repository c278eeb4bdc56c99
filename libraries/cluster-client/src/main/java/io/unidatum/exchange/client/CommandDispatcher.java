package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which window a command goes through. A gateway's commands are numbered by the {@link NumberedWindow} while
 * the cluster grants it a sender. Queries, and all commands of a client without a sender, go through the {@link
 * CommandWindow}. It is independent of the session, single-threaded, and allocation free while it has a sender.
 */
final class CommandDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(CommandDispatcher.class);

    private enum State {
        /** Commands are held until the request for a sender is answered. */
        OPENING,

        NUMBERED,

        /** Commands are sent without numbers. A gateway keeps asking for a sender. */
        UNNUMBERED
    }

    private final CommandWindow unnumbered;
    private final NumberedWindow numbered;
    private final SenderRequest senderRequest;
    private final Consumer<PendingCommand> release;
    private State state = State.UNNUMBERED;
    private RejectReason lastRejection = RejectReason.NONE;

    /** The number of commands with effects in the unnumbered window. */
    private int unnumberedCommands;

    /**
     * Creates a dispatcher that sends commands without numbers until {@link #openSender} is called.
     *
     * @param capacity the maximum number of commands; a power of two.
     */
    CommandDispatcher(
            final int capacity,
            final long resendIntervalNs,
            final SenderRequest senderRequest,
            final Consumer<PendingCommand> release) {
        this.unnumbered = new CommandWindow(capacity, resendIntervalNs, this::releaseUnnumbered);
        this.numbered = new NumberedWindow(capacity, resendIntervalNs, release);
        this.senderRequest = senderRequest;
        this.release = release;
    }

    /** Asks the cluster for a new epoch, and holds commands until it answers. */
    void openSender() {
        state = State.OPENING;
        senderRequest.ask();
    }

    boolean hasSender() {
        return state == State.NUMBERED;
    }

    /** The window that takes the responses to queries. */
    CommandWindow queries() {
        return unnumbered;
    }

    int size() {
        return unnumbered.size() + numbered.size();
    }

    /** Takes a command, or a chain of commands submitted as a batch. */
    void add(final PendingCommand first) {
        first.classifyChain();
        if (first.isQuery()) {
            unnumbered.add(first);
        } else if (state == State.UNNUMBERED) {
            addUnnumbered(first);
        } else {
            numbered.add(first);
        }
    }

    int send(final CommandTransport transport, final long nowNs) {
        int work = senderRequest.send(transport, nowNs);
        // The resend of an unnumbered command could take effect after a later group, so those commands finish first.
        if (state == State.NUMBERED && unnumberedCommands == 0) {
            work += sendGroups(transport, nowNs);
        }
        return work + unnumbered.send(transport, nowNs);
    }

    /** Fails expired commands and resends those whose response is overdue. Call every few milliseconds. */
    int tick(final CommandTransport transport, final boolean isReady, final long nowNs) {
        return unnumbered.tick(transport, isReady, nowNs) + numbered.tick(nowNs);
    }

    /** Fails the commands that were never sent, and so had no effect. */
    int failUnsent(final boolean keepsCancels) {
        return unnumbered.failUnsent(keepsCancels) + numbered.failWaiting(keepsCancels);
    }

    /** Extends the timeouts of cancels after a pause of this process. Call it before the next {@link #tick}. */
    void prolongCancels(final long pauseNs, final long nowNs) {
        unnumbered.prolongCancels(pauseNs, nowNs);
        numbered.prolongCancels(pauseNs, nowNs);
    }

    /** Fails all commands as if their deadlines had passed. */
    void failAll() {
        unnumbered.failAll();
        numbered.failSent();
        numbered.failWaiting(false);
    }

    /** Resends everything after a leader or session change, because earlier copies may be lost. */
    void onNewTerm() {
        senderRequest.onNewTerm();
        unnumbered.onNewTerm();
        numbered.onNewTerm();
    }

    /**
     * Handles an outcome that is not part of a GroupOutcome.
     *
     * @param isCurrentTerm false if it came from a former leader.
     */
    void onOutcome(final CommandOutcomeDecoder outcome, final boolean isCurrentTerm, final long nowNs) {
        if (senderRequest.takeAnswer(outcome)) {
            onSenderAnswer(outcome, nowNs);
        } else if (outcome.commandTemplateId() == BatchDecoder.TEMPLATE_ID) {
            LOG.warn("action=batch-refused reason={} sending its commands one by one", outcome.rejectReason());
            unnumbered.onBatchRefused(outcome.requestIdLow(), isCurrentTerm);
        } else if (outcome.commandTemplateId() == CommandGroupDecoder.TEMPLATE_ID) {
            // The cluster was restored to a state without groups. It takes the epoch and the first number for a request
            // id, or reports zeros if the group is shorter than a command's header.
            final long epoch = outcome.requestIdHigh() == 0 ? numbered.epoch() : outcome.requestIdHigh();
            onRefused(epoch, outcome.requestIdLow(), outcome.rejectReason());
        } else {
            unnumbered.onOutcome(outcome, isCurrentTerm);
        }
    }

    void onGroupOutcome(final GroupOutcomeReader response) {
        if (response.refusal() != RejectReason.NONE) {
            onRefused(response.epoch(), response.firstNumber(), response.refusal());
        } else if (isCurrent(response.epoch()) && !numbered.onOutcomes(response)) {
            LOG.warn("action=sender-lost epoch={} reason=\"the cluster has discarded its numbers\"", response.epoch());
            numbered.failSent();
            openSender();
        }
    }

    /** Groups that leave in one duty cycle share a flush in each node. */
    private int sendGroups(final CommandTransport transport, final long nowNs) {
        int total = 0;
        int count;
        do {
            count = numbered.send(transport, nowNs);
            total += count;
        } while (count > 0 && total < SendPacer.FULL_GROUP);
        return total;
    }

    private void onRefused(final long epoch, final long firstNumber, final RejectReason reason) {
        if (isCurrent(epoch)) {
            LOG.warn("action=sender-lost epoch={} reason={}", epoch, reason);
            numbered.onRefused(firstNumber);
            openSender();
        }
    }

    private boolean isCurrent(final long epoch) {
        return state == State.NUMBERED && epoch == numbered.epoch();
    }

    private void onSenderAnswer(final CommandOutcomeDecoder outcome, final long nowNs) {
        final RejectReason reason = outcome.rejectReason();
        final boolean isRepeated = reason == lastRejection;
        lastRejection = reason;
        if (reason == RejectReason.NONE) {
            LOG.info("action=sender-opened epoch={}", outcome.orderId());
            state = State.NUMBERED;
            numbered.beginEpoch(outcome.orderId());
        } else if (!isRepeated && isClockError(reason)) {
            // This response has corrected the estimate of the cluster's time.
            senderRequest.ask();
        } else {
            if (!isRepeated) {
                LOG.info("action=sender-rejected reason={} sending commands without numbers", reason);
            }
            state = State.UNNUMBERED;
            senderRequest.askLater(nowNs);
            for (PendingCommand held = numbered.takeWaiting(); held != null; held = numbered.takeWaiting()) {
                addUnnumbered(held);
            }
        }
    }

    private static boolean isClockError(final RejectReason reason) {
        return reason == RejectReason.EXPIRED_COMMAND || reason == RejectReason.VALID_UNTIL_TOO_FAR;
    }

    /** Passes a chain to the unnumbered window, except for the commands that only a group can identify. */
    private void addUnnumbered(final PendingCommand first) {
        if (first.templateId == OpenSenderDecoder.TEMPLATE_ID) {
            // If the account gets its sender, its next command needs a group.
            senderRequest.hurry();
        }
        PendingCommand head = null;
        PendingCommand tail = null;
        PendingCommand command = first;
        while (command != null) {
            final PendingCommand next = command.nextInBatch;
            command.nextInBatch = null;
            if (command.identity == CommandIdentity.CLIENT_NUMBER) {
                failUnavailable(command);
            } else {
                if (tail == null) {
                    head = command;
                } else {
                    tail.nextInBatch = command;
                }
                tail = command;
                unnumberedCommands++;
            }
            command = next;
        }
        if (head != null) {
            unnumbered.add(head);
        }
    }

    private void failUnavailable(final PendingCommand command) {
        final CommandListener listener = command.listener;
        command.clear();
        release.accept(command);
        Listeners.fail(listener, CommandFailure.UNAVAILABLE);
    }

    private void releaseUnnumbered(final PendingCommand command) {
        if (!command.isQuery()) {
            unnumberedCommands--;
        }
        release.accept(command);
    }
}
