package io.unidatum.exchange.protocol;

/**
 * The layout of the id under which a session holds a logical connection. It carries the holder's fencing token, which
 * gateways enforce, and from encoding version 12 on the state machine too.
 *
 * <p>A client gets a token when it takes a connection over, and presents it when it reconnects. A later takeover gets
 * a higher token. From the top, an id has a zero bit, a marker, the token, a flag for a reconnect, and random bits. The
 * ids of older gateways are random, and too small to have the marker.
 */
public final class SessionIds {
    private static final long MAX_TOKEN = 0xFFFF_FFFEL;
    private static final int TOKEN_SHIFT = 30;
    private static final long MARKER = 1L << (TOKEN_SHIFT + Integer.SIZE);
    private static final long RECONNECT = 1L << (TOKEN_SHIFT - 1);

    private SessionIds() {}

    /** Returns a session id. Only that of a reconnect can be fenced off. */
    public static long of(final long token, final boolean isReconnect, final long random) {
        return MARKER
                | Math.min(token, MAX_TOKEN) << TOKEN_SHIFT
                | (isReconnect ? RECONNECT : 0)
                | random & (RECONNECT - 1);
    }

    /** Returns the fencing token, or 0 if the id has none. */
    public static long tokenOf(final long sessionId) {
        return sessionId < MARKER ? 0 : (sessionId - MARKER) >>> TOKEN_SHIFT;
    }

    /** Whether the session is the reconnect of a client that the holder of a token has superseded. */
    public static boolean isFencedBy(final long sessionId, final long token) {
        return sessionId >= MARKER && (sessionId & RECONNECT) != 0 && tokenOf(sessionId) < token;
    }
}
