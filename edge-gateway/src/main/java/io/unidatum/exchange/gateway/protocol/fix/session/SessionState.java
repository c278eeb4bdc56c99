package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.Map;

/**
 * The persistent state of a session. Immutable.
 *
 * @param term a fencing token, incremented by each takeover.
 * @param nextIn the first inbound sequence number not yet received.
 * @param openRequests the serialised {@link OpenRequests}.
 */
record SessionState(
        long sessionId,
        long term,
        int epoch,
        int nextOut,
        int nextIn,
        String openRequests,
        long position,
        Map<String, String> notes) {
    /** The initial state of a non-persistent session. */
    static final SessionState NEW = new SessionState(0, 0, 1, 1, 1, "", 0, Map.of());

    /** Identifies a session by service, account and the client's CompID. */
    record Key(FixPurpose purpose, long account, String compId) {}
}
