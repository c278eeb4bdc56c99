package io.unidatum.exchange.client;

import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.settings.Checks;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.SystemUtil;

/** Configuration for a {@link ClientDriver}. Not thread safe; do not modify it after launch. */
public final class ClientDriverContext {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long MIN_SHARED_MEMORY_BYTES = 1L << 30;

    /** The driver's shared memory directory, deleted on start and on close; null for a new temporary one. */
    public String aeronDirectoryName;

    public IdleStrategies idle = IdleStrategies.ADAPTIVE;

    /** Inactivity timeout for an image, which determines how quickly a node failure is detected. */
    public long imageLivenessTimeoutNs = 2_000_000_000L;

    /**
     * Time after which the driver disconnects a stalled Aeron client; must exceed 1 s. Journal readers and cluster
     * clients reconnect automatically after such a stall.
     */
    public long clientLivenessTimeoutNs = 10_000_000_000L;

    /** Default term length of publications in bytes; must be a power of two. */
    public int termBufferLength = 1024 * 1024;

    /**
     * The driver thread's pause after work, for processes that only consume data. Pausing batches incoming packets and
     * leaves CPU time for trading. Applies only to the adaptive idle strategy.
     */
    public long restNs;

    void conclude() {
        if (aeronDirectoryName == null) {
            // Writing to a mapped file on a full volume crashes the JVM, and a container's /dev/shm defaults to 64 MB.
            final Path memory = SHARED_MEMORY.toFile().getUsableSpace() >= MIN_SHARED_MEMORY_BYTES
                    ? SHARED_MEMORY
                    : Path.of(SystemUtil.tmpDirName());
            aeronDirectoryName =
                    memory.resolve("exchange-client-" + UUID.randomUUID()).toString();
        }
        Checks.check(imageLivenessTimeoutNs > 0, "image liveness timeout must be above 0: " + imageLivenessTimeoutNs);
    }
}
