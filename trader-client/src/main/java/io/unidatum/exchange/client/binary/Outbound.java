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
 */
final class Outbound {
    private final InFlightCommands flights;
    private final Numbering numbering;
    private final Consumer<byte[]> wire;
    private final LongSupplier clusterTimeNs;

    private boolean isLoggedOn;
    private boolean hasUnsent;
    private boolean hasRetries;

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
            retryCancels();
        }
        for (final InFlightCommand flight : commands) {
            numbering.assign(flight);
            flight.copies = 1;
        }
        write(commands.get(0), commands.size() == 1 ? commands.get(0).frame : SessionFrames.batch(commands));
    }

    /** Resends the in-flight commands before any new command can be sent. */
    void onLoggedOn(final int schemaVersion, final long nowNs) {
        isLoggedOn = true;
        numbering.onLoggedOn(schemaVersion, nowNs);
        for (final InFlightCommand flight : flights.all()) {
            if (flight.copies > 0) {
                flight.copies++;
                resend(flight);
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
        if (code == RejectCode.UNAVAILABLE && numbering.isCurrent(flight) && !awaitsNumberUpTo(flight.number)) {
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
            retryCancels();
        }
        for (final InFlightCommand flight : flights.all()) {
            if (flight.copies == 0) {
                numbering.assign(flight);
                flight.copies = 1;
                write(flight, flight.frame);
            } else if (flight.copies == 1 && numbering.isFormer(flight)) {
                // Its response may make it unsent again, and later commands must not overtake it.
                return;
            }
        }
        hasUnsent = false;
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
                resend(flight);
            }
            hasRetries |= flight.retryDelayNs != 0;
        }
    }

    /** Gives the numbered cancels that a gateway has refused a last chance before a new command passes them over. */
    private void retryCancels() {
        for (final InFlightCommand flight : flights.all()) {
            if (flight.retryNs != 0 && flight.isNumbered() && !flight.isOrder) {
                resend(flight);
            }
        }
    }

    private boolean awaitsNumberUpTo(final long number) {
        for (final InFlightCommand flight : flights.all()) {
            if (numbering.isCurrent(flight) && flight.number <= number) {
                return true;
            }
        }
        return false;
    }

    private void resend(final InFlightCommand flight) {
        flight.retryNs = 0;
        // A command of a former epoch would not be ordered against the later ones, so it waits for its deadline.
        if (!numbering.isFormer(flight)) {
            write(flight, flight.frame);
        }
    }

    private void requestEpoch(final long nowNs) {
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
