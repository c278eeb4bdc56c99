package io.unidatum.exchange.gateway.fix.session;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A message on its way to PostgreSQL, and how its session stands with it.
 *
 * @param state whose notes are new ones; null stands for one that is forgotten.
 * @param sequence number of the message, 0 if only the session's numbers are to be stored.
 * @param content null for what nobody can ask for again.
 */
record SessionWrite(
        FixConnection connection, SessionState state, int sequence, String content, AtomicBoolean isStored) {}
