package io.unidatum.exchange.node.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** What {@link TermStart} needs of a consensus module's election, for which Aeron has no hook. */
final class ElectionFields {
    private final Object agent;
    private final Field election;
    private final Field term;
    private final Field logTerm;
    private final Field logEnd;
    private final Field committed;
    private final Field leader;
    private final Method removeEntry;

    ElectionFields(final Object agent) throws ReflectiveOperationException {
        this.agent = agent;
        election = agent.getClass().getDeclaredField("election");
        term = election.getType().getDeclaredField("leadershipTermId");
        logTerm = election.getType().getDeclaredField("logLeadershipTermId");
        logEnd = election.getType().getDeclaredField("appendPosition");
        committed = election.getType().getDeclaredField("notifiedCommitPosition");
        leader = election.getType().getDeclaredField("leaderMember");
        removeEntry = RecordingLog.class.getDeclaredMethod("removeEntry", long.class, int.class);
        Field.setAccessible(new Field[] {election, term, logTerm, logEnd, committed, leader}, true);
        removeEntry.setAccessible(true);
    }

    boolean isRunning() {
        return get(election, agent) != null;
    }

    /** The term that this member leads or follows. */
    long term() {
        return (Long) get(term, get(election, agent));
    }

    long logEnd() {
        return (Long) get(logEnd, get(election, agent));
    }

    /** Null while there is none. */
    ClusterMember leader() {
        return (ClusterMember) get(leader, get(election, agent));
    }

    /** Sets the term by which this member's log is compared with others. */
    void logTerm(final long value) {
        set(logTerm, value);
    }

    /** Lets a follower execute its log up to a position, at least. */
    void onCommitted(final long position) {
        set(committed, Math.max(position, (Long) get(committed, get(election, agent))));
    }

    void remove(final RecordingLog log, final RecordingLog.Entry entry) {
        try {
            removeEntry.invoke(log, entry.leadershipTermId, entry.entryIndex);
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private void set(final Field field, final long value) {
        try {
            field.setLong(get(election, agent), value);
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private static Object get(final Field field, final Object owner) {
        try {
            return field.get(owner);
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
