package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;

/**
 * The caller, request id and connection of a command.
 *
 * @param connectionId logical connection whose loss cancels the command's orders, 0 for none.
 * @param isCounted whether its order has been counted by {@link OrderEntry#reserve}.
 * @param isReplayOnly whether the command only retrieves the outcome of an earlier attempt. It is never executed: if
 *     the cluster remembers no outcome, it is rejected as EXPIRED_COMMAND.
 * @param isFromSession whether it comes from a WebSocket or FIX session, which the {@link OrderBacklog} of HTTP clients
 *     does not hold up.
 * @param turn orders the command among those of the socket or HTTP/2 connection that it came from.
 * @param time gives the command its deadline. It is the origin's creation unless set with {@link #at}.
 */
public record CommandOrigin(
        Caller caller,
        RequestId requestId,
        long connectionId,
        boolean isCounted,
        boolean isReplayOnly,
        boolean isFromSession,
        Turn turn,
        RequestTime time) {
    public CommandOrigin(
            final Caller caller, final RequestId requestId, final long connectionId, final boolean isCounted) {
        this(caller, requestId, connectionId, isCounted, false, false, Turn.NONE, RequestTime.now());
    }

    /** Creates an origin that has not been charged to the rate limit yet. */
    public CommandOrigin(final Caller caller, final RequestId requestId, final long connectionId) {
        this(caller, requestId, connectionId, false);
    }

    public static CommandOrigin ofSession(final Caller caller, final RequestId requestId, final long connectionId) {
        return new CommandOrigin(caller, requestId, connectionId, false, false, true, Turn.NONE, RequestTime.now());
    }

    public CommandOrigin inTurn(final Turn own) {
        return own == turn
                ? this
                : new CommandOrigin(caller, requestId, connectionId, isCounted, isReplayOnly, isFromSession, own, time);
    }

    /** Returns a copy whose deadline follows from the given time. */
    public CommandOrigin at(final RequestTime made) {
        return new CommandOrigin(caller, requestId, connectionId, isCounted, isReplayOnly, isFromSession, turn, made);
    }

    /** Returns a copy that can fetch the outcome of an earlier attempt, but cannot take effect itself. */
    public CommandOrigin replayOnly() {
        return new CommandOrigin(caller, requestId, connectionId, isCounted, true, isFromSession, turn, time);
    }

    public long account() {
        return caller.account();
    }
}
