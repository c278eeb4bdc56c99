package io.unidatum.exchange.client.binary;

import java.util.concurrent.TimeUnit;

/**
 * Keeps the epoch in which the client numbers its commands, and decides when to ask for a new one. Performs no I/O.
 * Guarded by the client's lock.
 */
final class Numbering {
    /** The interval between requests for an epoch while the exchange gives none. */
    static final long REQUEST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final boolean isWanted;
    private final int windowSize;
    private final long patienceNs;

    private boolean isSuspended;
    private long epoch;
    private long highestNumber;
    private InFlightCommand.Key request;
    private long nextRequestNs;
    private long awaitedUntilNs;

    Numbering(final BinaryClientContext ctx) {
        isWanted = ctx.numberCommands();
        windowSize = ctx.windowSize();
        patienceNs = TimeUnit.MILLISECONDS.toNanos(ctx.connectTimeoutMs());
    }

    /** Whether new commands get numbers. */
    boolean isActive() {
        return epoch != 0 && !isSuspended;
    }

    /** Gives a command the next number, if there is an epoch. */
    void assign(final InFlightCommand flight) {
        if (isActive()) {
            flight.epoch = epoch;
            flight.number = ++highestNumber;
        }
    }

    boolean isCurrent(final InFlightCommand flight) {
        return flight.isNumbered() && flight.epoch == epoch;
    }

    /** Whether a command was numbered in an epoch that the client has left. */
    boolean isFormer(final InFlightCommand flight) {
        return flight.isNumbered() && flight.epoch != epoch;
    }

    /** Whether a command has a number of the current epoch, while new commands get none. */
    boolean isSuspendedWith(final InFlightCommand flight) {
        return isSuspended && isCurrent(flight);
    }

    /** Whether {@code count} further numbers would leave an unanswered command more than the client's window behind. */
    boolean wouldOutrun(final InFlightCommand flight, final int count) {
        return isCurrent(flight) && highestNumber + count - flight.number >= windowSize;
    }

    /** Whether new commands should wait, because an epoch is expected soon. */
    boolean isAwaited(final long nowNs) {
        return isWanted && epoch == 0 && nowNs - awaitedUntilNs < 0;
    }

    void onLoggedOn(final long nowNs) {
        isSuspended = false;
        if (epoch == 0) {
            leaveEpoch(nowNs);
        }
    }

    boolean isRequestDue(final long nowNs) {
        return isWanted && epoch == 0 && nowNs - nextRequestNs >= 0;
    }

    /** Returns a framed OpenSender, which the caller must write. */
    byte[] request(final long nowNs, final long clusterTimeNs) {
        request = InFlightCommand.Key.random();
        nextRequestNs = nowNs + REQUEST_INTERVAL_NS;
        return SessionFrames.openSender(request, keptOutcomes(), clusterTimeNs + REQUEST_INTERVAL_NS);
    }

    /** Takes a response if it answers the request for an epoch. The new epoch is 0 if the request was rejected. */
    void onResponse(final long requestIdHigh, final long requestIdLow, final long newEpoch, final long nowNs) {
        if (request == null || request.high() != requestIdHigh || request.low() != requestIdLow) {
            return;
        }
        request = null;
        epoch = newEpoch;
        highestNumber = 0;
        awaitedUntilNs = nowNs;
    }

    /** Handles the outcome IN_DOUBT. For a number within the exchange's window, it proves that the epoch has ended. */
    void onInDoubt(final InFlightCommand flight, final long nowNs) {
        if (isCurrent(flight) && highestNumber - flight.number < keptOutcomes()) {
            leaveEpoch(nowNs);
        }
    }

    /** Falls back to request ids for a while, because the gateway may be unable to forward numbered commands. */
    void suspend(final long nowNs) {
        isSuspended = true;
        nextRequestNs = nowNs + REQUEST_INTERVAL_NS;
    }

    void endSuspensionIfDue(final long nowNs) {
        isSuspended &= nowNs - nextRequestNs < 0;
    }

    /** Twice the client's window, because cancels may run further ahead of an unanswered command than orders. */
    private int keptOutcomes() {
        return 2 * windowSize;
    }

    private void leaveEpoch(final long nowNs) {
        epoch = 0;
        isSuspended = false;
        request = null;
        nextRequestNs = nowNs;
        awaitedUntilNs = nowNs + patienceNs;
    }
}
