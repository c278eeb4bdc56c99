package io.unidatum.exchange.node.threads;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs an agent on a thread that sleeps after each duty cycle without work. Closing it ends the sleep, which a plain
 * {@link AgentRunner} would wait for.
 */
public final class SleepingRunner implements AutoCloseable {
    private final AgentRunner runner;
    private final Thread thread;
    private volatile boolean isWoken;
    private volatile boolean isClosing;

    private SleepingRunner(final long sleepNs, final ErrorHandler errorHandler, final Agent agent) {
        runner = new AgentRunner(new Sleep(sleepNs), errorHandler, null, agent);
        thread = AgentRunner.startOnThread(runner);
    }

    /** Starts the thread, which is named after the agent's role. */
    public static SleepingRunner start(final long sleepMs, final ErrorHandler errorHandler, final Agent agent) {
        return new SleepingRunner(TimeUnit.MILLISECONDS.toNanos(sleepMs), errorHandler, agent);
    }

    /** Ends the current sleep, or skips the next one. Thread safe. */
    public void wake() {
        isWoken = true;
        LockSupport.unpark(thread);
    }

    /** Waits for the current duty cycle to end, and closes the agent. */
    @Override
    public void close() {
        isClosing = true;
        wake();
        runner.close();
    }

    private final class Sleep implements IdleStrategy {
        private final long sleepNs;

        Sleep(final long sleepNs) {
            this.sleepNs = sleepNs;
        }

        @Override
        public void idle(final int workCount) {
            if (workCount <= 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            // A wait inside the duty cycle may have consumed the signal from wake().
            if (!isClosing && !isWoken) {
                LockSupport.parkNanos(sleepNs);
            }
            isWoken = false;
        }

        @Override
        public void reset() {}
    }
}
