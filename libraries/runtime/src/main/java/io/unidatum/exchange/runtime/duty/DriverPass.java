package io.unidatum.exchange.runtime.duty;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * One pass of a {@link DriverLoop} over its media driver and its agents. A pass receives, invokes the agents and then
 * sends, so it takes a message from one socket to the next.
 *
 * <p>A thread that has slept finds little in the processor's caches, so even an agent without work costs it tens of
 * microseconds. A pass that only serves a few packets is therefore brief: it leaves the driver's conductor to a later
 * one, and skips the agents too if the packets were for another thread. Keep-alives concern only the driver, and do not
 * invoke the agents either. Not thread safe.
 */
final class DriverPass {
    /** The conductor detects lost packets, so this bounds the delay of their repair under light traffic. */
    private static final long CONDUCTOR_INTERVAL_MS = WaitSchedule.NORMAL_WAIT_MS;

    private static final long CONDUCTOR_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(CONDUCTOR_INTERVAL_MS);
    private static final int MAX_SENDING_ROUNDS = 3;

    /** After the pass that finds a gap, one more lets the conductor schedule a NAK, and another sends it. */
    private static final int REPAIR_PASSES = 2;

    /** Covers the steps of a request, each of which may need a name to be looked up. */
    private static final long REQUEST_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final WakeGroup group;
    private final SocketIdle idle;
    private DriverAgents driver;
    private Step[] steps = {};
    private long conductedNs = System.nanoTime();
    private long workSinceConducted;
    private int passedOnBytes;
    private int repairPasses;
    private boolean mayAgentsHaveWork;
    private boolean hasSkippedAgents;
    private long agentsDueNs;
    private boolean hasKeepAlive;
    private volatile long requestedNs = System.nanoTime();

    DriverPass(final WakeGroup group, final SocketIdle idle) {
        this.group = group;
        this.idle = idle;
    }

    void onLaunched(final DriverAgents launched) {
        driver = launched;
    }

    void add(final IntSupplier agent) {
        final Step[] extended = Arrays.copyOf(steps, steps.length + 1);
        extended[steps.length] = new Step(agent);
        steps = extended;
    }

    void onPassedOn(final int bytes) {
        passedOnBytes += bytes;
    }

    /** Whether a client has just asked the driver to open or close a stream. Thread safe. */
    boolean hasRecentRequest() {
        return System.nanoTime() - requestedNs < REQUEST_NS;
    }

    void onLoss() {
        // The driver times its NAKs.
        group.alert();
        repairPasses = REPAIR_PASSES;
    }

    /** Runs a pass, and returns its work count. */
    int run() {
        if (driver == null) {
            return invokeAgents();
        }
        idle.selectIfDue();
        final long nowNs = System.nanoTime();
        final boolean isForPackets = idle.takeOnlyPackets() && !group.isAlert(nowNs);
        final boolean isBrief = isForPackets
                && nowNs - conductedNs < CONDUCTOR_INTERVAL_NS
                && workSinceConducted < DriverAgents.HEAVY_TRAFFIC;

        passedOnBytes = 0;
        hasKeepAlive = false;
        int work = withoutKeepAlives(driver.receive());
        if (isBrief && isAllPassedOn(work) && !mayAgentsHaveWork && !hasKeepAlive) {
            workSinceConducted += work;
            hasSkippedAgents = false;
            idle.limitNextWait(CONDUCTOR_INTERVAL_MS);
            return 0;
        }

        hasSkippedAgents = isForPackets && work == 0 && !mayAgentsHaveWork && tryPostponeAgents(nowNs);
        work += hasSkippedAgents ? 0 : invokeAgents();
        work += send();
        // A heartbeat may have revealed a loss, which only the conductor finds.
        if (isBrief && !hasKeepAlive) {
            workSinceConducted += work;
        } else {
            conductedNs = nowNs;
            workSinceConducted = 0;
            if (driver.hasRequest()) {
                // A client opens or closes a stream, in steps that wait for timers and for threads outside the group.
                group.alert();
                requestedNs = nowNs;
            }
            work += driver.conduct();
        }
        if (repairPasses > 0) {
            repairPasses--;
            idle.wake();
        }
        mayAgentsHaveWork = work > 0;
        return work;
    }

    /**
     * Sends without receiving. Returns false if there are more than a few small packets, and leaves the rest to the
     * next pass.
     */
    boolean sendAll() {
        for (int round = 0; driver != null && round < MAX_SENDING_ROUNDS; round++) {
            // A status message counts as work here, because it may have opened a window.
            final int work = driver.send();
            idle.takeKeepAliveWork();
            workSinceConducted += work;
            if (work == 0 || work >= DriverAgents.HEAVY_TRAFFIC) {
                return work == 0;
            }
        }
        return false;
    }

    /** Resumes the wait that a keep-alive has interrupted, unless it was about to end. */
    private boolean tryPostponeAgents(final long nowNs) {
        if (!hasSkippedAgents || idle.waitEndNs() - agentsDueNs < 0) {
            agentsDueNs = idle.waitEndNs();
        }
        final long leftMs = TimeUnit.NANOSECONDS.toMillis(agentsDueNs - nowNs);
        if (leftMs > 0) {
            idle.limitNextWait(leftMs + 1);
        }
        return leftMs > 0;
    }

    /** The sender reads status messages after it has sent, and one may have opened a window. */
    private int send() {
        for (int round = 0; round < MAX_SENDING_ROUNDS; round++) {
            final int all = driver.send();
            final int work = withoutKeepAlives(all);
            if (work > 0 || work == all) {
                return work;
            }
        }
        idle.wake();
        return 0;
    }

    private boolean isAllPassedOn(final int receivedBytes) {
        return receivedBytes > 0 && receivedBytes == passedOnBytes && receivedBytes < DriverAgents.HEAVY_TRAFFIC;
    }

    /**
     * Excludes keep-alives from the driver's work count. They occur every few milliseconds even when idle, and would
     * keep all of the process's threads awake.
     */
    private int withoutKeepAlives(final int work) {
        final int keepAliveWork = idle.takeKeepAliveWork();
        hasKeepAlive |= keepAliveWork > 0;
        return work - keepAliveWork;
    }

    /**
     * Invokes the agents in order, stopping at one that is blocked in its duty cycle. A later agent could wait for the
     * blocked one and deadlock.
     */
    private int invokeAgents() {
        int work = 0;
        for (final Step step : steps) {
            if (step.isActive) {
                break;
            }
            work += step.doWork();
        }
        return work;
    }

    /** An agent, with a flag that is set while its duty cycle is running. */
    private static final class Step {
        private final IntSupplier agent;
        private boolean isActive;

        Step(final IntSupplier agent) {
            this.agent = agent;
        }

        int doWork() {
            isActive = true;
            try {
                return agent.getAsInt();
            } finally {
                isActive = false;
            }
        }
    }
}
