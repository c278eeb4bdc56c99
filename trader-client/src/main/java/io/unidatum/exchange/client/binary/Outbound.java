package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Decides when the in-flight commands are written to the gateway. Guarded by the client's lock.
 *
 * <p>Commands are first written in submission order, and get their numbers then. Every retry repeats the number, so the
 * exchange rejects it rather than execute it after a later command. That holds for a cancel too: under a new number it
 * could hit an order that was placed after it.
 *
 * <p>Without numbers, the client keeps the order itself. A command that a later one has overtaken is not sent again: an
 * order is revoked with a {@link Tombstone}, and any other command ends in doubt. An order that another gateway may
 * still deliver is also revoked ahead of any command that would undo it.
 */
final class Outbound {
    private final InFlightCommands flights;
    private final Numbering numbering;
    private final Consumer<byte[]> wire;
    private final LongSupplier clusterTimeNs;

    /** The commands that were written to the current connection. */
    private final Progress written = new Progress();

    private boolean isLoggedOn;
    private boolean hasUnsent;
    private boolean hasRetries;

    /** False if no command in flight has more than one copy. */
    private boolean hasCopies;

    Outbound(
            final InFlightCommands flights,
            final Numbering numbering,
            final Consumer<byte[]> wire,
            final LongSupplier clusterTimeNs) {
        this.flights = flights;
        this.numbering = numbering;
        this.wire = wire;
        this.clusterTimeNs = clusterTimeNs;
    }

    /**
     * Whether new orders must wait, because they would push the outcome of a command that awaits its retry out of the
     * exchange's window. Cancels never wait.
     */
    boolean isTooFarAhead(final List<InFlightCommand> commands) {
        if (hasRetries && commands.stream().anyMatch(flight -> flight.isOrder)) {
            for (final InFlightCommand flight : flights.all()) {
                if (numbering.wouldOutrun(flight, commands.size())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds new commands, and writes them as one message unless they have to wait. */
    void submit(final List<InFlightCommand> commands, final long nowNs) {
        commands.forEach(flights::add);
        if (isLoggedOn) {
            requestEpoch(nowNs);
        }
        if (!isLoggedOn || hasUnsent || numbering.isAwaited(nowNs)) {
            hasUnsent = true;
            return;
        }
        if (hasRetries) {
            retryCancels(nowNs);
        }
        commands.forEach(this::prepareFirstCopy);
        write(commands.get(0), commands.size() == 1 ? commands.get(0).frame : SessionFrames.batch(commands));
    }

    /** Resends the in-flight commands before any new command can be sent. */
    void onLoggedOn(final long nowNs) {
        isLoggedOn = true;
        written.clear();
        numbering.onLoggedOn(nowNs);
        for (final InFlightCommand flight : flights.all()) {
            if (flight.copies > 0) {
                flight.copies++;
                hasCopies = true;
                // The previous gateway may have refused an earlier order and executed this, with both responses lost.
                revokeUndoneBy(flight, order -> {});
            }
        }
        for (final InFlightCommand flight : flights.all()) {
            if (flight.copies > 0) {
                resend(flight, nowNs);
            }
        }
        requestEpoch(nowNs);
        sendUnsent(nowNs);
    }

    void onDisconnected() {
        isLoggedOn = false;
    }

    InFlightCommands.Verdict onOutcome(
            final InFlightCommand flight, final CommandOutcomeDecoder outcome, final long nowNs) {
        if (outcome.rejectReason() == RejectReason.IN_DOUBT) {
            numbering.onInDoubt(flight, nowNs);
        }
        return actOn(flights.onOutcome(flight, outcome, nowNs), nowNs);
    }

    InFlightCommands.Verdict onReject(final InFlightCommand flight, final RejectCode code, final long nowNs) {
        final InFlightCommands.Verdict verdict = flights.onReject(flight, code, nowNs);
        // Earlier commands need the epoch for their retries, and later ones must keep their place.
        if (code == RejectCode.UNAVAILABLE && numbering.isCurrent(flight) && !needsEpoch(flight.number)) {
            numbering.suspend(nowNs);
            hasUnsent = true;
        }
        return actOn(verdict, nowNs);
    }

    /** Handles an outcome that belongs to no in-flight command, and so may answer the request for an epoch. */
    void onOtherOutcome(final CommandOutcomeDecoder outcome, final long nowNs) {
        final long epoch = outcome.rejectReason() == RejectReason.NONE ? outcome.orderId() : 0;
        numbering.onResponse(outcome.requestIdHigh(), outcome.requestIdLow(), epoch, nowNs);
        sendUnsent(nowNs);
    }

    /** Handles a reject that belongs to no in-flight command. */
    void onOtherReject(final long requestIdHigh, final long requestIdLow, final long nowNs) {
        numbering.onResponse(requestIdHigh, requestIdLow, 0, nowNs);
        sendUnsent(nowNs);
    }

    void onTick(final long nowNs) {
        if (isLoggedOn && hasRetries) {
            retry(nowNs);
        }
        sendUnsent(nowNs);
    }

    private InFlightCommands.Verdict actOn(final InFlightCommands.Verdict verdict, final long nowNs) {
        hasRetries |= verdict == InFlightCommands.Verdict.RETRY;
        hasCopies |= hasRetries;
        hasUnsent |= verdict == InFlightCommands.Verdict.UNSENT;
        sendUnsent(nowNs);
        return verdict;
    }

    /** Writes the commands that have waited for a logon or an epoch, if they need not wait any longer. */
    private void sendUnsent(final long nowNs) {
        if (!hasUnsent || !isLoggedOn) {
            return;
        }
        requestEpoch(nowNs);
        if (numbering.isAwaited(nowNs)) {
            return;
        }
        if (hasRetries) {
            retryCancels(nowNs);
        }
        for (final InFlightCommand flight : flights.all()) {
            if (flight.copies == 0) {
                prepareFirstCopy(flight);
                write(flight, flight.frame);
            } else if (flight.copies == 1 && numbering.isFormer(flight) || numbering.isSuspendedWith(flight)) {
                // It may yet be executed, and later commands without a number of its epoch must not overtake it.
                return;
            }
        }
        hasUnsent = false;
    }

    private void prepareFirstCopy(final InFlightCommand flight) {
        revokeUndoneBy(flight, order -> wire.accept(Tombstone.of(order)));
        numbering.assign(flight);
        flight.copies = 1;
        written.add(flight);
    }

    /** Revokes the earlier orders that a command may undo, if they have no number and a copy may be elsewhere. */
    private void revokeUndoneBy(final InFlightCommand later, final Consumer<InFlightCommand> onRevoked) {
        if (!hasCopies || !Tombstone.mayUndoOthers(later)) {
            return;
        }
        hasCopies = false;
        for (final InFlightCommand flight : flights.all()) {
            hasCopies |= flight.hasOtherCopies();
            final boolean isLoose = flight.isOrder && flight.hasOtherCopies() && !flight.isNumbered();
            if (isLoose && !flight.isRevoked && flight.index < later.index && Tombstone.mayUndo(later, flight)) {
                flight.isRevoked = true;
                onRevoked.accept(flight);
            }
        }
    }

    /** Writes the retries that are due. A numbered retry takes along the earlier ones, which it would pass over. */
    private void retry(final long nowNs) {
        long highestDue = 0;
        for (final InFlightCommand flight : flights.all()) {
            if (isDue(flight, nowNs) && flight.isNumbered()) {
                highestDue = flight.number;
            }
        }
        hasRetries = false;
        for (final InFlightCommand flight : flights.all()) {
            if (isDue(flight, nowNs) || flight.retryNs != 0 && flight.isNumbered() && flight.number < highestDue) {
                resend(flight, nowNs);
            }
            hasRetries |= flight.retryDelayNs != 0;
        }
    }

    /** Gives the numbered cancels that a gateway has refused a last chance before a new command passes them over. */
    private void retryCancels(final long nowNs) {
        for (final InFlightCommand flight : flights.all()) {
            if (flight.retryNs != 0 && flight.isNumbered() && !flight.isOrder) {
                resend(flight, nowNs);
            }
        }
    }

    /** Whether a command with at most this number is unanswered, or any whose copy another gateway may deliver. */
    private boolean needsEpoch(final long number) {
        for (final InFlightCommand flight : flights.all()) {
            if (numbering.isCurrent(flight) && (flight.number <= number || flight.hasOtherCopies())) {
                return true;
            }
        }
        return false;
    }

    private void resend(final InFlightCommand flight, final long nowNs) {
        flight.retryNs = 0;
        if (numbering.isFormer(flight)) {
            // A command of a former epoch would not be ordered against the later ones, so it waits for its deadline.
            return;
        }
        final boolean isLate = flight.isRevoked || written.hasOvertaken(flight) || flights.isOvertaken(flight);
        if (flight.isNumbered() || flight.isRemembered || !isLate) {
            written.add(flight);
            write(flight, flight.frame);
        } else if (flight.isOrder) {
            flight.isRevoked = true;
            wire.accept(Tombstone.of(flight));
        } else {
            // The caller must learn at once that it has to send a new cancel.
            flight.deadlineNs = nowNs;
        }
    }

    private void requestEpoch(final long nowNs) {
        numbering.endSuspensionIfDue(nowNs);
        if (numbering.isRequestDue(nowNs)) {
            wire.accept(numbering.request(nowNs, clusterTimeNs.getAsLong()));
        }
    }

    private void write(final InFlightCommand first, final byte[] frame) {
        wire.accept(first.isNumbered() ? SessionFrames.numbered(first.epoch, first.number, frame) : frame);
    }

    private static boolean isDue(final InFlightCommand flight, final long nowNs) {
        return flight.retryNs != 0 && flight.retryNs - nowNs <= 0;
    }
}
