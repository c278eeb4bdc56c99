package io.unidatum.exchange.gateway.ops.status;

import io.unidatum.exchange.client.LeaderListener;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues the leadership terms that this gateway learns of until they are stored in PostgreSQL. It listens instead of
 * sampling, because a term may be shorter than any interval. Thread safe.
 */
public final class LeaderRecorder implements LeaderListener {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderRecorder.class);
    private static final int KEPT_TERMS = 1_000;

    private final Queue<Term> unwritten = new ArrayBlockingQueue<>(KEPT_TERMS);
    private final AtomicBoolean hasNews = new AtomicBoolean();
    private final InstantSource clock;
    private Term last;

    record Term(long id, int leader, Instant seenAt) {}

    public LeaderRecorder(final InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public synchronized void onLeader(final long leadershipTermId, final int leaderMemberId) {
        if (last != null && last.id() == leadershipTermId && last.leader() == leaderMemberId) {
            return;
        }
        last = new Term(leadershipTermId, leaderMemberId, clock.instant());
        while (!unwritten.offer(last)) {
            unwritten.poll();
        }
        hasNews.set(true);
    }

    /** Returns whether a term has been queued since the previous call. */
    boolean takeNews() {
        return hasNews.getAndSet(false);
    }

    /** Stores the queued terms. Those that fail stay queued for the next call. Blocks. */
    void write(final StatusRecords records) {
        if (unwritten.isEmpty()) {
            return;
        }
        try {
            records.writeTerms(unwritten);
        } catch (final SQLException ex) {
            // This is normal while a new exchange's tables are created. StatusRecorder warns of a lasting failure.
            LOGGER.debug("event=leader_not_recorded reason={}", ex.toString());
        }
    }
}
