package io.unidatum.exchange.runtime.heap;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.unidatum.exchange.runtime.health.HeapHealth;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a heap that is exhausted, or too small for the capacity, in the log and in health. Thread safe. */
public final class HeapMonitor implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(HeapMonitor.class);
    private static final long MIB = 1024 * 1024;

    private static volatile HeapMonitor installed;

    private final String setting;
    private final long maxBytes;
    private final HeapPressure pressure;
    private volatile String profile;
    private volatile Object model;
    private volatile long neededBytes;
    private boolean wasStarved;

    HeapMonitor(final String setting, final long maxBytes, final HeapPressure pressure) {
        this.setting = setting;
        this.maxBytes = maxBytes;
        this.pressure = pressure;
    }

    /**
     * Starts to watch this JVM's heap. From now on, every health response of the process includes it.
     *
     * @param setting the name of the setting that sizes the heap, for messages.
     */
    public static HeapMonitor install(final String setting) {
        // Runtime.maxMemory() omits a survivor space, so it would not match the setting.
        final long maxBytes = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxHeapSize")
                .getValue());
        final HeapMonitor monitor = new HeapMonitor(setting, maxBytes, new HeapPressure(maxBytes));
        monitor.pressure.follow(monitor::onCollection);
        installed = monitor;
        return monitor;
    }

    /** Returns the monitor of this process. A component that is embedded in another program has none. */
    public static Optional<HeapMonitor> ofProcess() {
        return Optional.ofNullable(installed);
    }

    /** Sets the capacity profile and the memory model that {@link #health()} reports. */
    public void describe(final String newProfile, final Object newModel) {
        profile = newProfile;
        model = newModel;
    }

    /** Records the heap that the exchange's capacity needs, and logs a warning if this one is smaller. */
    public synchronized void require(final long bytes) {
        if (bytes == neededBytes) {
            return;
        }
        neededBytes = bytes;
        if (bytes > maxBytes) {
            LOGGER.warn("event=heap_too_small reason=\"{}\"", shortfall());
        } else {
            LOGGER.info("event=heap_checked heap_mb={} needed_mb={}", maxBytes / MIB, bytes / MIB);
        }
    }

    public long maxBytes() {
        return maxBytes;
    }

    /** The bytes in use after the last garbage collection. */
    public long liveBytes() {
        return pressure.liveBytes();
    }

    /**
     * Returns the heap size that the exchange's capacity requires, or 0 if it is unknown or independent of capacity.
     */
    public long neededBytes() {
        return neededBytes;
    }

    /** Describes the problem and its remedy while the process is starved of heap. */
    public Optional<String> starvation() {
        if (!pressure.isStarved()) {
            return Optional.empty();
        }
        final String remedy = neededBytes > maxBytes ? "set " + setting + "=" + neededBytes / MIB : "raise " + setting;
        return Optional.of("out of heap: garbage collection leaves " + liveBytes() / MIB + " of " + maxBytes / MIB
                + " MiB in use; " + remedy + " and restart the process");
    }

    public HeapHealth health() {
        final Optional<String> starvation = starvation();
        final String problem = starvation.orElseGet(() -> neededBytes > maxBytes ? shortfall() : null);
        return new HeapHealth(
                maxBytes, liveBytes(), neededBytes, starvation.isPresent(), setting, problem, profile, model);
    }

    /** Removes the heap from later health responses. */
    @Override
    public void close() {
        installed = null;
    }

    private String shortfall() {
        return "the heap has " + maxBytes / MIB + " MiB, but the exchange's capacity needs " + neededBytes / MIB
                + " MiB: set " + setting + "=" + neededBytes / MIB
                + ", or lower the limits with 'exchange admin capacity'";
    }

    private synchronized void onCollection() {
        final Optional<String> starvation = starvation();
        if (starvation.isPresent() && !wasStarved) {
            LOGGER.error("event=heap_starved reason=\"{}\"", starvation.get());
        }
        wasStarved = starvation.isPresent();
    }
}
