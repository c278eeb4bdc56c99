package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.QuoteResultsDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Holds the commands and queries that await a response, and passes each response to its listener. Thread safe.
 *
 * <p>One lock guards both the requests and socket writes, so commands are sent in submission order. Listeners are never
 * called with the lock held.
 */
final class PendingRequests {
    /** A gateway's default window, which is assumed until the first logon. */
    private static final int USUAL_WINDOW = 256;

    private static final byte[] HEARTBEAT = SessionFrames.heartbeat();

    private final ReentrantLock lock = new ReentrantLock();
    private final InFlightCommands flights = new InFlightCommands();
    private final BinaryClientContext ctx;
    private final Numbering numbering;
    private final Outbound outbound;
    private final Queries queries;

    /**
     * The listeners of accepted mass quotes whose levels are still to be reported. A gateway refuses orders while it
     * owes a window of reports. Confined to the reader thread.
     */
    private final Map<InFlightCommand.Key, BinaryOutcomeListener> awaitingLevels = new HashMap<>();

    /** The connection while logged on; otherwise null. */
    private Wire wire;

    private boolean isClosed;
    private int gatewayWindow;
    private long nextHeartbeatNs = System.nanoTime();

    PendingRequests(final BinaryClientContext ctx, final LongSupplier clusterTimeNs) {
        this.ctx = ctx;
        numbering = new Numbering(ctx);
        outbound = new Outbound(flights, numbering, this::write, clusterTimeNs);
        queries = new Queries(this::write, ctx.followReferenceData());
        gatewayWindow = Math.max(ctx.windowSize(), USUAL_WINDOW);
    }

    boolean submit(final List<InFlightCommand> commands) {
        lock.lock();
        try {
            final int window = Math.min(ctx.windowSize(), gatewayWindow);
            if (isClosed || !flights.hasRoom(commands, window, gatewayWindow) || outbound.isTooFarAhead(commands)) {
                return false;
            }
            for (final InFlightCommand flight : commands) {
                if (flights.contains(flight.key)) {
                    throw new IllegalArgumentException("a command with this request id is still in flight");
                }
            }
            outbound.submit(commands, System.nanoTime());
            return true;
        } finally {
            lock.unlock();
        }
    }

    boolean submit(final Queries.Query query) {
        return locked(() -> !isClosed && queries.submit(query));
    }

    boolean isNumbering() {
        return locked(numbering::isActive);
    }

    int commandsInFlight() {
        return locked(flights::size);
    }

    /** Resends what is in flight. */
    void onLoggedOn(final Wire connection, final LogonAcceptedDecoder accepted) {
        lock.lock();
        try {
            wire = connection;
            gatewayWindow = accepted.maxInFlight();
            if (isClosed) {
                return;
            }
            outbound.onLoggedOn(System.nanoTime());
            queries.onLoggedOn(System.nanoTime());
        } finally {
            lock.unlock();
        }
    }

    void onDisconnected() {
        awaitingLevels.clear();
        lock.lock();
        try {
            wire = null;
            outbound.onDisconnected();
            queries.onDisconnected();
        } finally {
            lock.unlock();
        }
    }

    /** Refuses further requests, and fails those in flight. */
    void close() {
        final List<InFlightCommand> commands;
        final List<BinaryQueryListener> unanswered;
        lock.lock();
        try {
            isClosed = true;
            outbound.onDisconnected();
            queries.onDisconnected();
            commands = flights.removeAll();
            unanswered = queries.removeAll();
        } finally {
            lock.unlock();
        }
        commands.forEach(PendingRequests::fail);
        unanswered.forEach(listener -> listener.onFailure(RejectCode.NULL_VAL));
    }

    /** Sends a Logout if the client is logged on. */
    void logOut() {
        lock.lock();
        try {
            write(SessionFrames.logout());
        } finally {
            lock.unlock();
        }
    }

    /** Sends heartbeats and retries, and fails expired requests. It does nothing while another thread is writing. */
    void onTick(final long nowNs) {
        if (!lock.tryLock()) {
            return;
        }
        final List<InFlightCommand> expired;
        final List<BinaryQueryListener> unanswered;
        try {
            if (wire != null && nowNs - nextHeartbeatNs >= 0) {
                nextHeartbeatNs = nowNs + TimeUnit.MILLISECONDS.toNanos(ctx.heartbeatIntervalMs());
                write(HEARTBEAT);
            }
            outbound.onTick(nowNs);
            expired = flights.removeExpired(nowNs);
            unanswered = queries.onTick(nowNs);
        } finally {
            lock.unlock();
        }
        expired.forEach(PendingRequests::fail);
        unanswered.forEach(listener -> listener.onFailure(RejectCode.NULL_VAL));
    }

    void onOutcome(final CommandOutcomeDecoder outcome) {
        final InFlightCommand flight;
        final InFlightCommands.Verdict verdict;
        lock.lock();
        try {
            flight = flights.find(outcome.requestIdHigh(), outcome.requestIdLow());
            if (flight == null) {
                outbound.onOtherOutcome(outcome, System.nanoTime());
                return;
            }
            verdict = outbound.onOutcome(flight, outcome, System.nanoTime());
        } finally {
            lock.unlock();
        }
        if (verdict == InFlightCommands.Verdict.FINAL) {
            if (outcome.rejectReason() == RejectReason.NONE && flight.reportsLevels()) {
                awaitingLevels.put(flight.key, flight.listener);
            }
            flight.listener.onOutcome(outcome);
        } else if (verdict == InFlightCommands.Verdict.IN_DOUBT) {
            flight.listener.onFailure(BinaryFailure.IN_DOUBT, RejectCode.NULL_VAL);
        } else if (verdict == InFlightCommands.Verdict.REVOKED) {
            flight.listener.onFailure(BinaryFailure.NO_EFFECT, flight.refusal);
        }
    }

    void onQuoteResults(final QuoteResultsDecoder results) {
        final BinaryOutcomeListener listener =
                awaitingLevels.remove(new InFlightCommand.Key(results.requestIdHigh(), results.requestIdLow()));
        if (listener != null) {
            listener.onQuoteResults(results);
        }
    }

    /** Returns false if the reject belongs to no command in flight. */
    boolean onCommandReject(final RejectDecoder reject) {
        final InFlightCommand flight;
        final InFlightCommands.Verdict verdict;
        lock.lock();
        try {
            flight = flights.find(reject.requestIdHigh(), reject.requestIdLow());
            if (flight == null) {
                outbound.onOtherReject(reject.requestIdHigh(), reject.requestIdLow(), System.nanoTime());
                return false;
            }
            if (Tombstone.isAnswered(flight, reject.templateId()) && !flight.isRevoked) {
                return true;
            }
            verdict = outbound.onReject(flight, reject.code(), System.nanoTime());
        } finally {
            lock.unlock();
        }
        if (verdict != InFlightCommands.Verdict.RETRY) {
            flight.listener.onReject(
                    verdict == InFlightCommands.Verdict.FINAL ? BinaryFailure.NO_EFFECT : BinaryFailure.IN_DOUBT,
                    reject.code(),
                    reject.text());
        }
        return true;
    }

    /** Returns false if the reject belongs to no query in flight. */
    boolean onQueryReject(final RejectDecoder reject) {
        final InFlightCommand.Key key = new InFlightCommand.Key(reject.requestIdHigh(), reject.requestIdLow());
        final BinaryQueryListener listener = locked(() -> queries.onReject(key, System.nanoTime()));
        if (listener != null) {
            listener.onFailure(reject.code());
        }
        return listener != null;
    }

    BinaryQueryListener onQueryResult(final InFlightCommand.Key key) {
        return locked(() -> queries.onResult(key));
    }

    private <T> T locked(final Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private void write(final byte[] frame) {
        try {
            if (wire != null) {
                wire.write(frame, frame.length);
            }
        } catch (final IOException ex) {
            // The reader thread notices the broken connection too. Closing it here could discard an unread Logout.
        }
    }

    private static void fail(final InFlightCommand flight) {
        flight.listener.onFailure(
                flight.copies == 0 ? BinaryFailure.NO_EFFECT : BinaryFailure.IN_DOUBT, RejectCode.NULL_VAL);
    }
}
