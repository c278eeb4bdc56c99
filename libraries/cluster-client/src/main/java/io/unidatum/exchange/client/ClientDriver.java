package io.unidatum.exchange.client;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.duty.DriverLoop;
import io.unidatum.exchange.runtime.duty.WakeGroup;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The embedded media driver of a process other than a node. It uses one thread and small sparse buffers, and is shared
 * by the process's cluster client, journal readers and feeds. Its directory is deleted on close.
 *
 * <p>With the adaptive idle strategy, the driver thread sleeps until a packet arrives and then wakes the threads that
 * use a strategy from {@link #idle}.
 */
public final class ClientDriver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientDriver.class);
    private static final int SOCKET_BUFFER_LENGTH = 256 * 1024;
    private static final int INITIAL_WINDOW_LENGTH = 128 * 1024;
    private static final int IPC_TERM_LENGTH = 64 * 1024;

    /** The longest sleep of an idle thread while a handshake or a replay may be under way. */
    private static final long MAX_WAIT_MS = 50;

    private final IdleStrategies idle;
    private final DriverLoop loop;
    private final MediaDriver driver;

    private ClientDriver(final ClientDriverContext ctx) {
        idle = ctx.idle;
        final MediaDriver.Context context = new MediaDriver.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(ctx.aeronDirectoryName)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .termBufferSparseFile(true)
                .performStorageChecks(false)
                .publicationTermBufferLength(ctx.termBufferLength)
                .ipcTermBufferLength(IPC_TERM_LENGTH)
                .initialWindowLength(INITIAL_WINDOW_LENGTH)
                .socketRcvbufLength(SOCKET_BUFFER_LENGTH)
                .socketSndbufLength(SOCKET_BUFFER_LENGTH)
                .clientLivenessTimeoutNs(ctx.clientLivenessTimeoutNs)
                .imageLivenessTimeoutNs(ctx.imageLivenessTimeoutNs)
                .publicationConnectionTimeoutNs(TimeUnit.SECONDS.toNanos(2))
                .publicationLingerTimeoutNs(TimeUnit.SECONDS.toNanos(1));
        if (idle == IdleStrategies.ADAPTIVE) {
            loop = DriverLoop.start("media-driver", ClientDriver::thread, new WakeGroup(MAX_WAIT_MS), ctx.restNs);
            driver = loop.launch(context);
        } else {
            loop = null;
            driver = MediaDriver.launch(
                    context.threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(idle.create()));
        }
    }

    public static ClientDriver launch(final ClientDriverContext ctx) {
        ctx.conclude();
        return new ClientDriver(ctx);
    }

    /** The directory through which this process's Aeron clients connect. */
    public String aeronDirectoryName() {
        return driver.aeronDirectoryName();
    }

    /**
     * Creates an idle strategy for a background consumer thread, which sleeps until the driver wakes it. What the
     * consumer sends in return may wait for the driver's next timer.
     *
     * @return a strategy for use by a single thread.
     */
    public IdleStrategy idle() {
        return loop == null ? idle.create() : loop.group().newMember().sparingDriverIf(loop::isAboutToWake);
    }

    /** Changes {@link ClientDriverContext#restNs}. A shorter pause also ends the current one. Thread safe. */
    public void restFor(final long restNs) {
        if (loop != null) {
            loop.restFor(restNs);
        }
    }

    /**
     * Runs an agent, which must not block for long. With the adaptive idle strategy it shares the driver's thread;
     * otherwise it gets its own.
     *
     * @return a handle that stops the agent when closed.
     */
    AutoCloseable run(final Agent agent) {
        if (loop == null) {
            final AgentRunner runner = new AgentRunner(idle.create(), ClientDriver::onError, null, agent);
            AgentRunner.startOnThread(runner, ClientDriver::thread);
            return runner;
        }
        final AgentInvoker invoker = new AgentInvoker(ClientDriver::onError, null, agent);
        loop.submit(() -> {
            invoker.start();
            loop.add(invoker::invoke);
            return null;
        });
        return () -> loop.close(invoker);
    }

    /** Returns an idle strategy for one agent, which uses it to wait in the middle of a step. */
    IdleStrategy waitInPlace() {
        return loop == null ? idle.create() : loop.waitInPlace();
    }

    /** Whether the threads sleep when idle, so that every message costs wake-ups. */
    boolean sleeps() {
        return loop != null;
    }

    /** Lets the driver's thread poll for the response to a lone command, or ends that. */
    void pollForResponse(final boolean isExpected, final long nowNs) {
        if (loop != null && isExpected) {
            loop.group().beginPolling(nowNs);
        } else if (loop != null) {
            loop.group().endPolling(nowNs);
        }
    }

    /** Signals new work to the agents started by {@link #run}. */
    void wake() {
        if (loop != null) {
            loop.wake();
        }
    }

    /** Sends on the calling thread if the driver's thread sleeps; see {@link DriverLoop#trySend}. */
    boolean trySend(final BooleanSupplier prepare) {
        return loop != null && loop.trySend(prepare);
    }

    /** Lets an agent request its next duty cycle within a delay. */
    void wakeAfter(final long delayNs) {
        if (loop != null) {
            loop.wakeAfter(delayNs);
        }
    }

    @Override
    public void close() {
        if (loop == null) {
            driver.close();
        } else {
            loop.close(driver);
            CloseHelper.close(loop);
        }
    }

    private static Thread thread(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, error) -> onError(error));
        return thread;
    }

    private static void onError(final Throwable error) {
        LOG.error("action=media-driver-thread", error);
    }
}
