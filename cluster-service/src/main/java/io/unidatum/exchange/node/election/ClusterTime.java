package io.unidatum.exchange.node.election;

import io.aeron.cluster.service.ClusterClock;
import io.unidatum.exchange.runtime.time.SlewedClock;
import java.util.concurrent.TimeUnit;

/**
 * The cluster clock, used for command timestamps and heartbeat timeouts. It is slewed because a step of the system
 * clock would look like missed heartbeats, and cause an election or close all sessions.
 *
 * @param clock the time source, in nanoseconds since the epoch.
 */
public record ClusterTime(SlewedClock clock) implements ClusterClock {
    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time() {
        return clock.time();
    }
}
