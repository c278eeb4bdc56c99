package io.unidatum.exchange.client;

import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.settings.Checks;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.SystemUtil;

/** What a {@link ClientDriver} needs to know. Not thread safe; not to be changed after the launch. */
public final class ClientDriverContext {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long MIN_SHARED_MEMORY_BYTES = 1L << 30;

    /** The folder of the driver's shared memory, erased at start and at close; null for a fresh one. */
    public String aeronDirectoryName;

    public IdleStrategies idle = IdleStrategies.ADAPTIVE;

    /** How long a publisher may be silent before its image counts as dead: the time to notice that a node died. */
    public long imageLivenessTimeoutNs = 2_000_000_000L;

    /**
     * How long a thread that uses the driver may stand still before the driver takes it for dead; above 1 s. Readers
     * and clients that come back later than this connect again by themselves.
     */
    public long clientLivenessTimeoutNs = 10_000_000_000L;

    /** The term length of publications that do not say otherwise: bytes, a power of two. */
    public int termBufferLength = 1024 * 1024;

    /**
     * For processes that read and answer nobody: how long the driver's thread sleeps after work, so that it takes what
     * has come meanwhile in one go and leaves the processor to those who trade. With the adaptive idle strategy only.
     */
    public long restNs;

    void conclude() {
        if (aeronDirectoryName == null) {
            // A write to a mapped file that cannot grow ends the JVM, and a container has only 64 MB by default.
            final Path memory = SHARED_MEMORY.toFile().getUsableSpace() >= MIN_SHARED_MEMORY_BYTES
                    ? SHARED_MEMORY
                    : Path.of(SystemUtil.tmpDirName());
            aeronDirectoryName =
                    memory.resolve("exchange-client-" + UUID.randomUUID()).toString();
        }
        Checks.check(imageLivenessTimeoutNs > 0, "image liveness timeout must be above 0: " + imageLivenessTimeoutNs);
    }
}
