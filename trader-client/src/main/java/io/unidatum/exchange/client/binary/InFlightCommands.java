package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tracks in-flight commands in submission order, and interprets responses to commands that were sent more than once.
 * Performs no I/O. Guarded by the client's lock.
 *
 * <p>The exchange caches the outcomes of executed commands, so the response to any copy is normally final. However,
 * some rejects are not cached, and a gateway's reject applies to only one copy. If such a reject is transient and
 * another copy may still execute, the command is retried until its deadline. For a numbered command, the exchange
 * caches every outcome.
 */
final class InFlightCommands {
    private static final long FIRST_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(800);

    private final Map<InFlightCommand.Key, InFlightCommand> flights = new LinkedHashMap<>();

    /** The action to take for a response. */
    enum Verdict {
        /** The command is complete; pass the response to its listener. */
        FINAL,
        /** The command is no longer tracked, and its outcome is unknown. */
        IN_DOUBT,
        /** The command stays in flight and will be resent. */
        RETRY,
        /** The command's epoch had ended before its only copy arrived. It stays in flight, as if it were unsent. */
        UNSENT
    }

    int size() {
        return flights.size();
    }

    boolean contains(final InFlightCommand.Key key) {
        return flights.containsKey(key);
    }

    InFlightCommand find(final long high, final long low) {
        return flights.get(new InFlightCommand.Key(high, low));
    }

    void add(final InFlightCommand flight) {
        flights.put(flight.key, flight);
    }

    Iterable<InFlightCommand> all() {
        return flights.values();
    }

    List<InFlightCommand> removeAll() {
        final List<InFlightCommand> all = new ArrayList<>(flights.values());
        flights.clear();
        return all;
    }

    List<InFlightCommand> removeExpired(final long nowNs) {
        List<InFlightCommand> expired = List.of();
        for (final Iterator<InFlightCommand> iterator = flights.values().iterator(); iterator.hasNext(); ) {
            final InFlightCommand flight = iterator.next();
            if (flight.deadlineNs - nowNs <= 0) {
                iterator.remove();
                expired = expired.isEmpty() ? new ArrayList<>() : expired;
                expired.add(flight);
            }
        }
        return expired;
    }

    Verdict onOutcome(final InFlightCommand flight, final CommandOutcomeDecoder outcome, final long nowNs) {
        final RejectReason reason = outcome.rejectReason();
        if (flight.isNumbered()) {
            if (reason == RejectReason.IN_DOUBT) {
                return onForgotten(flight);
            }
        } else if (flight.hasOtherCopies() && !RejectMemory.holdsForEveryCopy(reason)) {
            if (reason == RejectReason.EXPIRED_COMMAND) {
                flights.remove(flight.key);
                return Verdict.IN_DOUBT;
            }
            return retry(flight, nowNs);
        }
        flights.remove(flight.key);
        return Verdict.FINAL;
    }

    Verdict onReject(final InFlightCommand flight, final RejectCode code, final long nowNs) {
        if (code == RejectCode.IN_DOUBT || flight.hasOtherCopies() && isTransient(code)) {
            return retry(flight, nowNs);
        }
        flights.remove(flight.key);
        return flight.hasOtherCopies() ? Verdict.IN_DOUBT : Verdict.FINAL;
    }

    private Verdict onForgotten(final InFlightCommand flight) {
        if (flight.hasOtherCopies()) {
            flights.remove(flight.key);
            return Verdict.IN_DOUBT;
        }
        flight.copies = 0;
        flight.epoch = 0;
        return Verdict.UNSENT;
    }

    private static Verdict retry(final InFlightCommand flight, final long nowNs) {
        flight.retryDelayNs =
                flight.retryDelayNs == 0 ? FIRST_RETRY_NS : Math.min(2 * flight.retryDelayNs, MAX_RETRY_NS);
        flight.retryNs = nowNs + flight.retryDelayNs;
        flight.copies = Math.max(2, flight.copies);
        return Verdict.RETRY;
    }

    private static boolean isTransient(final RejectCode code) {
        return switch (code) {
            case WINDOW_FULL, RATE_LIMITED, UNAVAILABLE, OVERLOADED -> true;
            default -> false;
        };
    }
}
