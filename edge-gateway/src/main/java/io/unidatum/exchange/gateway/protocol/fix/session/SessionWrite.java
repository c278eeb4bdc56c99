package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A pending write of an outbound message and the session's state.
 *
 * @param state the state, with changed notes only; a null value deletes a note.
 * @param sequence number of the message, 0 if only the session's numbers are to be stored.
 * @param content null for messages that are never resent.
 */
record SessionWrite(StoreWatch watch, SessionState state, int sequence, String content, AtomicBoolean isStored) {}
