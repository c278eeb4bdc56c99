package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;

/**
 * The caller, request id and connection of a command.
 *
 * @param connectionId logical connection whose loss cancels the command's orders, 0 for none.
 * @param turn orders the command among those of the socket or HTTP/2 connection that it came from.
 * @param time gives the command its deadline. It is the origin's creation unless set with {@link #at}.
 * @param fixedValidUntil the latest validUntil that the command may get; Long.MAX_VALUE if none has been fixed.
 */
public record CommandOrigin(
        Caller caller,
        GatewayRequestId requestId,
        long connectionId,
        Source source,
        Turn turn,
        RequestTime time,
        long fixedValidUntil) {
    /** The source of a command, which determines the limits that apply to its orders. */
    public enum Source {
        /** An HTTP request, which the {@link OrderBacklog} can refuse. */
        HTTP,
        /** A test order. It is like an HTTP request, but has a rate limit of its own so as to displace no real one. */
        TEST,
        /** A WebSocket or FIX session, whose orders are refused only when the window is full. */
        SESSION,
        /** A session of the binary port, which watches its own key and has its own share of the window. */
        BINARY,
        /** A request for the outcome of an earlier attempt. It is never executed, and expires if there is none. */
        REPLAY,
        /** A charge in advance, by {@link OrderEntry#reserve}. Overload does not refuse it. */
        ADVANCE,
        /** A request whose order was charged in advance. It may be the second half of a replacement. */
        COUNTED
    }

    public CommandOrigin(
            final Caller caller,
            final GatewayRequestId requestId,
            final long connectionId,
            final Source source,
            final Turn turn,
            final RequestTime time) {
        this(caller, requestId, connectionId, source, turn, time, Long.MAX_VALUE);
    }

    public CommandOrigin(
            final Caller caller, final GatewayRequestId requestId, final long connectionId, final Source source) {
        this(caller, requestId, connectionId, source, Turn.NONE, RequestTime.now());
    }

    /** Creates the origin of an HTTP request. */
    public CommandOrigin(final Caller caller, final GatewayRequestId requestId, final long connectionId) {
        this(caller, requestId, connectionId, Source.HTTP);
    }

    public static CommandOrigin ofSession(
            final Caller caller, final GatewayRequestId requestId, final long connectionId) {
        return new CommandOrigin(caller, requestId, connectionId, Source.SESSION);
    }

    public CommandOrigin inTurn(final Turn own) {
        return own == turn
                ? this
                : new CommandOrigin(caller, requestId, connectionId, source, own, time, fixedValidUntil);
    }

    /** Returns a copy whose deadline follows from the given time. */
    public CommandOrigin at(final RequestTime made) {
        return new CommandOrigin(caller, requestId, connectionId, source, turn, made, fixedValidUntil);
    }

    CommandOrigin notAfter(final long validUntil) {
        return new CommandOrigin(caller, requestId, connectionId, source, turn, time, validUntil);
    }

    /** Returns a copy that can fetch the outcome of an earlier attempt, but cannot take effect itself. */
    public CommandOrigin replayOnly() {
        return new CommandOrigin(caller, requestId, connectionId, Source.REPLAY, turn, time);
    }

    public boolean isReplayOnly() {
        return source == Source.REPLAY;
    }

    public long account() {
        return caller.account();
    }
}
