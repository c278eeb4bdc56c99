package io.unidatum.exchange.client.binary;

/**
 * The status of a client's session.
 *
 * @param loggedOn true if commands are sent immediately.
 * @param gateway the current or most recent gateway; null before the first logon.
 * @param account the session's account; 0 before the first logon.
 * @param connectionId the logical connection that its orders belong to; 0 if none.
 * @param inFlight the number of commands awaiting an outcome.
 * @param eventsThrough the sequence up to which all private events have arrived; -1 if events are disabled.
 * @param logons the number of successful logons.
 * @param problem a human-readable reason for not being logged on; empty while logged on.
 */
public record BinaryClientStatus(
        boolean loggedOn,
        GatewayAddress gateway,
        long account,
        long connectionId,
        int inFlight,
        long eventsThrough,
        int logons,
        String problem) {}
