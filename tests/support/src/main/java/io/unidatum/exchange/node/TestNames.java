package io.unidatum.exchange.node;

import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A name service for a media driver, in which one name has no address until the test gives it one. Thread safe. */
public final class TestNames extends DefaultNameResolver {
    /** Stands for a pod that cannot be scheduled. */
    public static final String PEER = "peer.invalid";

    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean hasAddress;

    /** Starts a driver that uses these names. */
    public MediaDriver launchDriver() {
        return MediaDriver.launchEmbedded(new MediaDriver.Context()
                .nameResolver(this)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy())
                .termBufferSparseFile(true)
                .performStorageChecks(false));
    }

    /** Lets {@link #PEER} resolve to the loopback address from now on. */
    public void addPeer() {
        hasAddress = true;
    }

    /** Returns how often {@link #PEER} did not resolve. */
    public int failures() {
        return failures.get();
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        if (name.equals(PEER) && !hasAddress) {
            failures.incrementAndGet();
            return null;
        }
        return super.resolve(name.equals(PEER) ? "127.0.0.1" : name, uriParamName, isReResolution);
    }
}
