package io.unidatum.exchange.node.election;

import io.aeron.Aeron;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Connects the service's Aeron client with low-latency idle strategies. With Aeron's defaults, a client call does not
 * wake a sleeping driver, and the log image reaches the service up to 16 ms late, which delays the whole election. This
 * client wakes the driver and polls frequently for a short time after each call.
 */
public final class ServiceClient {
    private static final long ALERT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long ALERT_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long CALL_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final Runnable wakeDriver;
    private volatile Thread conductor;
    private volatile long calledNs = System.nanoTime();

    private ServiceClient(final Runnable wakeDriver) {
        this.wakeDriver = wakeDriver;
    }

    /**
     * Connects a client.
     *
     * @param idle how its conductor waits when there has been no recent call. Unparking must end such a wait.
     */
    public static Aeron connect(final Aeron.Context context, final IdleStrategy idle, final Runnable wakeDriver) {
        final ServiceClient client = new ServiceClient(wakeDriver);
        return Aeron.connect(
                context.awaitingIdleStrategy(new Sleep(() -> LockSupport.parkNanos(CALL_SLEEP_NS), client::onCall))
                        .idleStrategy(new Sleep(() -> client.sleep(idle), () -> {})));
    }

    private void onCall() {
        calledNs = System.nanoTime();
        wakeDriver.run();
        LockSupport.unpark(conductor);
    }

    private void sleep(final IdleStrategy idle) {
        conductor = Thread.currentThread();
        if (System.nanoTime() - calledNs < ALERT_NS) {
            LockSupport.parkNanos(ALERT_SLEEP_NS);
        } else {
            idle.idle(0);
        }
    }

    /** An idle strategy that detects client calls: Aeron resets the strategy before it waits for a response. */
    private record Sleep(Runnable sleep, Runnable onReset) implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            if (workCount <= 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            sleep.run();
        }

        @Override
        public void reset() {
            onReset.run();
        }
    }
}
