package io.unidatum.exchange.node.election;

import io.aeron.Aeron;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How the service's client of the media driver waits. With Aeron's settings a call wakes no driver that sleeps, and the
 * log that the service has subscribed to is handed to it up to 16 ms later, while the whole election waits. This client
 * is alert for a moment after each call.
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

    public static Aeron connect(final Aeron.Context context, final Runnable wakeDriver) {
        final ServiceClient client = new ServiceClient(wakeDriver);
        final long calmSleepNs = context.idleSleepDurationNs();
        return Aeron.connect(
                context.awaitingIdleStrategy(new Sleep(() -> LockSupport.parkNanos(CALL_SLEEP_NS), client::onCall))
                        .idleStrategy(new Sleep(() -> client.sleep(calmSleepNs), () -> {})));
    }

    private void onCall() {
        calledNs = System.nanoTime();
        wakeDriver.run();
        LockSupport.unpark(conductor);
    }

    private void sleep(final long calmSleepNs) {
        conductor = Thread.currentThread();
        LockSupport.parkNanos(System.nanoTime() - calledNs < ALERT_NS ? ALERT_SLEEP_NS : calmSleepNs);
    }

    /** Aeron resets a strategy before it waits for an answer. */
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
