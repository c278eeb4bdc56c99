package io.unidatum.exchange.gateway.protocol.fix.session;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import quickfix.Message;
import quickfix.field.SendingTime;

/**
 * Converts a client's times to this gateway's clock. A session tolerates a clock error that is much larger than an
 * order's window, so the clock error must be distinguished from a delay. A message's lag is the sum of both. The
 * smallest recent lag is taken as the clock error, as in NTP's clock filter. Not thread safe.
 */
final class ClientClock {
    /** A message whose SendingTime is further from this gateway's clock ends the session. */
    static final long MAX_LAG_MS = TimeUnit.MINUTES.toMillis(2);

    /**
     * A lag is remembered for one to two periods of the client's time, so that the estimate follows a drifting clock. A
     * period is longer than any backlog that a session survives, so a backlog is never mistaken for a wrong clock.
     */
    private static final long PERIOD_MS = MAX_LAG_MS + TimeUnit.SECONDS.toMillis(30);

    private long periodStartMs;
    private long minLagMs;
    private long previousMinLagMs;

    /** Starts from the SendingTime of the Logon, and the time at which it was read. */
    ClientClock(final long sentMs, final long receivedMs) {
        periodStartMs = sentMs;
        minLagMs = receivedMs - sentMs;
        previousMinLagMs = minLagMs;
    }

    /** Learns from a message, and returns its lag; 0 if it has no valid SendingTime. */
    long onMessage(final Message message, final long nowMs) {
        final Instant sent = Headers.time(message, SendingTime.FIELD);
        if (sent == null) {
            return 0;
        }
        final long sentMs = sent.toEpochMilli();
        final long lagMs = nowMs - sentMs;
        if (Math.abs(lagMs) <= MAX_LAG_MS) {
            if (sentMs - periodStartMs > PERIOD_MS) {
                periodStartMs = sentMs;
                previousMinLagMs = minLagMs;
                minLagMs = lagMs;
            }
            minLagMs = Math.min(minLagMs, lagMs);
        }
        return lagMs;
    }

    long toLocalMs(final long clientMs) {
        return clientMs + Math.min(minLagMs, previousMinLagMs);
    }
}
