package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.sbe.common.BooleanType;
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
 * another copy may still execute, the command or its {@link Tombstone} is retried until its deadline. For a numbered
 * command, the exchange caches every outcome.
 */
final class InFlightCommands {
    private static final long FIRST_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(800);

    private final Map<InFlightCommand.Key, InFlightCommand> flights = new LinkedHashMap<>();

    /** The commands that are no longer in flight, and have been executed or may have been. */
    private final Progress executed = new Progress();

    private long submitted;

    /** The action to take for a response. */
    enum Verdict {
        /** The command is complete; pass the response to its listener. */
        FINAL,
        /** The command is no longer tracked, and its outcome is unknown. */
        IN_DOUBT,
        /** The command is no longer tracked, and its tombstone proves that it has no effect. */
        REVOKED,
        /** The response concerns an earlier use of the request id. */
        IGNORED,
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
        flight.index = ++submitted;
        flights.put(flight.key, flight);
    }

    /**
     * Whether further commands fit. Those that reduce risk have as much room again as the gateway's window, which no
     * other command can take.
     *
     * @param window the client's window, at most the gateway's.
     */
    boolean hasRoom(final List<InFlightCommand> commands, final int window, final int gatewayWindow) {
        final int needed = flights.size() + commands.size();
        if (needed <= window) {
            return true;
        }
        if (!commands.stream().allMatch(flight -> flight.reducesRisk)) {
            return false;
        }
        // Commands that were submitted before the logon may exceed the gateway's window.
        return needed <= 2 * gatewayWindow
                || flights.values().stream()
                                        .filter(flight -> flight.reducesRisk)
                                        .count()
                                + commands.size()
                        <= gatewayWindow;
    }

    /** Whether a later command has been executed, or may have been and is no longer in flight. */
    boolean isOvertaken(final InFlightCommand flight) {
        return executed.hasOvertaken(flight);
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
                if (flight.copies > 0) {
                    executed.add(flight);
                }
                expired = expired.isEmpty() ? new ArrayList<>() : expired;
                expired.add(flight);
            }
        }
        return expired;
    }

    Verdict onOutcome(final InFlightCommand flight, final CommandOutcomeDecoder outcome, final long nowNs) {
        final RejectReason reason = outcome.rejectReason();
        final boolean isTombstone = Tombstone.isAnswered(flight, outcome.commandTemplateId());
        if (isTombstone && !flight.isRevoked) {
            return Verdict.IGNORED;
        }
        if (flight.isNumbered()) {
            if (reason == RejectReason.IN_DOUBT) {
                return onForgotten(flight);
            }
        } else if (flight.hasOtherCopies() && !RejectMemory.holdsForEveryCopy(reason)) {
            return reason == RejectReason.EXPIRED_COMMAND ? end(flight, Verdict.IN_DOUBT) : retry(flight, nowNs);
        } else if (flight.hasOtherCopies() && isLateMiss(flight, outcome)) {
            return end(flight, Verdict.IN_DOUBT);
        }
        return isTombstone ? onTombstone(flight, outcome, nowNs) : end(flight, Verdict.FINAL);
    }

    Verdict onReject(final InFlightCommand flight, final RejectCode code, final long nowNs) {
        if (code == RejectCode.IN_DOUBT) {
            return retry(flight, nowNs);
        }
        if (!flight.hasOtherCopies()) {
            flights.remove(flight.key);
            return Verdict.FINAL;
        }
        if (!isTransient(code)) {
            return end(flight, Verdict.IN_DOUBT);
        }
        flight.refusal = code;
        return retry(flight, nowNs);
    }

    private Verdict onTombstone(final InFlightCommand flight, final CommandOutcomeDecoder outcome, final long nowNs) {
        if (outcome.rejectReason() == RejectReason.REQUEST_ID_REUSED) {
            flight.isRemembered = true;
        } else if (outcome.replayed() == BooleanType.TRUE) {
            // Only a replay proves that the tombstone is stored: an exchange without room executes cancels regardless.
            flights.remove(flight.key);
            return Verdict.REVOKED;
        }
        return retry(flight, nowNs);
    }

    /** Whether a late cancel has found no order. An earlier copy, which is forgotten by now, may have cancelled it. */
    private static boolean isLateMiss(final InFlightCommand flight, final CommandOutcomeDecoder outcome) {
        return outcome.rejectReason() == RejectReason.UNKNOWN_ORDER
                && outcome.replayed() == BooleanType.FALSE
                && outcome.time() > flight.validUntil;
    }

    private Verdict onForgotten(final InFlightCommand flight) {
        if (flight.hasOtherCopies()) {
            return end(flight, Verdict.IN_DOUBT);
        }
        flight.copies = 0;
        flight.epoch = 0;
        return Verdict.UNSENT;
    }

    private Verdict end(final InFlightCommand flight, final Verdict verdict) {
        flights.remove(flight.key);
        executed.add(flight);
        return verdict;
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
