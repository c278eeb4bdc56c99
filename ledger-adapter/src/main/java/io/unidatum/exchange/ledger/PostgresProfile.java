package io.unidatum.exchange.ledger;

import java.util.List;
import java.util.stream.Stream;

/**
 * Server settings for the ledger's PostgreSQL. Both profiles are durable; they differ mainly in memory and WAL size.
 */
public enum PostgresProfile {
    /** For a small machine shared with the other processes. */
    SMALL(List.of("shared_buffers=64MB", "max_wal_size=512MB", "wal_writer_delay=1s")),

    /** For a dedicated server, or a machine with memory to spare. */
    SERVER(List.of(
            "shared_buffers=1GB",
            "max_wal_size=8GB",
            "min_wal_size=2GB",
            "checkpoint_timeout=15min",
            "wal_buffers=64MB",
            "wal_compression=off",
            "wal_writer_delay=200ms",
            "autovacuum_naptime=30s",
            "effective_io_concurrency=64"));

    private static final List<String> COMMON = List.of(
            "fsync=on",
            "synchronous_commit=on",
            "full_page_writes=on",
            "max_connections=50",
            "max_locks_per_transaction=1024",
            "jit=off");

    private final List<String> own;

    PostgresProfile(final List<String> own) {
        this.own = own;
    }

    /**
     * Selects a profile by name.
     *
     * @param name {@code server}, as for the JVM options; any other value, including null, selects the small profile.
     */
    public static PostgresProfile of(final String name) {
        return "server".equals(name) ? SERVER : SMALL;
    }

    /** The settings, each as {@code name=value}. */
    public List<String> settings() {
        return Stream.concat(COMMON.stream(), own.stream()).toList();
    }
}
