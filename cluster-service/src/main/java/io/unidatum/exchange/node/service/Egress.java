package io.unidatum.exchange.node.service;

import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.IdleStrategy;

/**
 * Sends responses to client sessions without letting a slow client block the service. A response that cannot be sent is
 * dropped, and the client retries with the same request id. Confined to the service's thread.
 */
public final class Egress {
    private static final int ATTEMPTS = 5;

    private final LongHashSet slowSessions = new LongHashSet();
    private final IdleStrategy idleStrategy;
    private long dropped;
    private long backPressured;

    public Egress(final IdleStrategy idleStrategy) {
        this.idleStrategy = idleStrategy;
    }

    /**
     * Sends one response. Does nothing unless this node is the leader.
     *
     * @param buffer contains the response at offset 0.
     * @param length the length of the response in bytes.
     */
    public void send(final ClientSession session, final DirectBuffer buffer, final int length) {
        long result = offer(session, buffer, length);
        if (result > 0) {
            if (!slowSessions.isEmpty()) {
                slowSessions.remove(session.id());
            }
            return;
        }
        if (result == Publication.BACK_PRESSURED) {
            backPressured++;
        }
        // After a dropped response, a session gets only one attempt per response until an offer succeeds.
        final boolean isSlow = slowSessions.contains(session.id());
        for (int attempt = 1; attempt < ATTEMPTS && !isSlow && isTransient(result); attempt++) {
            if (result == Publication.BACK_PRESSURED) {
                idleStrategy.idle();
            }
            result = offer(session, buffer, length);
        }
        if (result < 0) {
            dropped++;
            if (result == Publication.BACK_PRESSURED) {
                slowSessions.add(session.id());
            }
        }
    }

    public void onSessionClose(final long sessionId) {
        slowSessions.remove(sessionId);
    }

    /** The number of responses that were back pressured. */
    long backPressured() {
        return backPressured;
    }

    /** The number of responses that could not be sent. */
    long dropped() {
        return dropped;
    }

    private static long offer(final ClientSession session, final DirectBuffer buffer, final int length) {
        try {
            return session.offer(buffer, 0, length);
        } catch (final IllegalArgumentException ex) {
            // The client's term length is too short for the batch response to fit in one message.
            return Publication.MAX_POSITION_EXCEEDED;
        }
    }

    private static boolean isTransient(final long result) {
        return result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION;
    }
}
