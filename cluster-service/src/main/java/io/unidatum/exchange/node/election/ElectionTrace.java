package io.unidatum.exchange.node.election;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the consensus module's elections for logging and metrics. The state is sampled once per duty cycle on the
 * module's thread, so no lasting state is missed, and the cost outside elections is a single read. The accessors may be
 * called from any thread.
 */
public final class ElectionTrace {
    private static final Logger LOGGER = LoggerFactory.getLogger(ElectionTrace.class);
    private static final int NONE = -1;

    private int lastCode = NONE;
    private long changedNs;
    private long beganNs;
    private final StringBuilder steps = new StringBuilder();
    private volatile String state = "UNKNOWN";
    private volatile long count;
    private volatile long stepCount;
    private volatile long lastDurationMs;

    /** The name of the election's state; CLOSED if there is no election. */
    public String state() {
        return state;
    }

    /** The number of elections that this node has taken part in since its start. */
    public long count() {
        return count;
    }

    /** The number of state transitions so far. It reveals progress even if an election returns to the same state. */
    long steps() {
        return stepCount;
    }

    /** The duration of the last election. */
    public long lastDurationMs() {
        return lastDurationMs;
    }

    /** Wraps an idle strategy so that it samples the election state on every duty cycle. */
    public IdleStrategy around(final IdleStrategy delegate, final ConsensusModule.Context context) {
        return new IdleStrategy() {
            @Override
            public void idle(final int workCount) {
                sample(context.electionStateCounter());
                delegate.idle(workCount);
            }

            @Override
            public void idle() {
                delegate.idle();
            }

            @Override
            public void reset() {
                delegate.reset();
            }
        };
    }

    /** Samples the election state. Call once per duty cycle on the consensus module's thread. */
    public void sample(final Counter counter) {
        if (counter == null || counter.isClosed()) {
            return;
        }
        final int code = (int) counter.get();
        if (code != lastCode) {
            onChange(ElectionState.get(code), System.nanoTime());
            lastCode = code;
        }
    }

    private void onChange(final ElectionState next, final long nowNs) {
        final boolean begins = lastCode == NONE || lastCode == ElectionState.CLOSED.code();
        if (begins) {
            beganNs = nowNs;
            steps.setLength(0);
            count = count + 1;
        } else {
            steps.append(steps.isEmpty() ? "" : ",")
                    .append(name(ElectionState.get(lastCode)))
                    .append(':')
                    .append(TimeUnit.NANOSECONDS.toMillis(nowNs - changedNs));
        }
        changedNs = nowNs;
        state = next.name();
        stepCount = stepCount + 1;
        if (next == ElectionState.CLOSED) {
            lastDurationMs = TimeUnit.NANOSECONDS.toMillis(nowNs - beganNs);
            LOGGER.info("election closed: count={} ms={} steps={}", count, lastDurationMs, steps);
        } else {
            LOGGER.info(
                    "election: count={} state={} sinceMs={}",
                    count,
                    name(next),
                    TimeUnit.NANOSECONDS.toMillis(nowNs - beganNs));
        }
    }

    private static String name(final ElectionState state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
