package io.unidatum.exchange.vault;

import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in place of the second site's vault until that site takes over. It signs nothing, and stores a replica of the
 * first site's file, which becomes the local vault's file at the takeover. Thread safe.
 */
public final class StandbyVault implements AutoCloseable {
    static final String PATH = "/internal/signed";

    private static final Logger LOGGER = LoggerFactory.getLogger(StandbyVault.class);
    private static final String COMPONENT = "vault";

    /**
     * The active vault sends a heartbeat every second. After a gap this long, it may have signed without replicating.
     */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

    private final Path file;
    private final Path copy;
    private final Metrics metrics = new Metrics(COMPONENT);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("take-over"));
    private final StatusServer server;

    /**
     * Starts the standby on the vault's port.
     *
     * @param takeOver supplies the time at which the first site stopped; empty until this site has taken over.
     * @throws IOException if the port cannot be bound.
     */
    public StandbyVault(final VaultContext context, final Supplier<Optional<Instant>> takeOver) throws IOException {
        context.conclude();
        file = context.file;
        copy = file.resolveSibling(file.getFileName() + ".copy");
        server = StatusServer.launch(context.bindHost, context.port, COMPONENT, this::health, metrics)
                .command(PATH, context.secret, this::receive);
        watch.scheduleWithFixedDelay(() -> takeOver.get().ifPresent(this::release), 0, 1, TimeUnit.SECONDS);
    }

    /** Completes after the takeover. The caller can then close this standby and start the vault. */
    public CompletableFuture<Void> released() {
        return released;
    }

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        watch.shutdownNow();
        CloseHelper.quietCloseAll(server, metrics);
    }

    private StandbyVaultHealth health() {
        return new StandbyVaultHealth(
                isReplicaCurrentAt(Instant.now())
                        ? Diagnosis.UP
                        : Diagnosis.degraded("no vault replicates to this one"),
                "STANDBY");
    }

    private boolean isReplicaCurrentAt(final Instant time) {
        return copy.toFile().lastModified() >= time.minus(HEARTBEAT_TIMEOUT).toEpochMilli();
    }

    private JsonResponse receive(final JsonRequest request) throws IOException {
        return store(
                request.required("offset", 0, Long.MAX_VALUE), request.body().readAllBytes());
    }

    private synchronized JsonResponse store(final long offset, final byte[] bytes) throws IOException {
        if (released.isDone()) {
            return JsonResponse.error(409, "TAKEN_OVER", "the other site has taken over");
        }
        if (offset == 0) {
            DurableFiles.replace(copy, bytes);
        } else if (offset == copy.toFile().length()) {
            Files.write(copy, bytes, StandardOpenOption.APPEND);
            Files.setLastModifiedTime(copy, FileTime.from(Instant.now()));
            DurableFiles.flush(copy);
        } else {
            return JsonResponse.error(409, "GAP", "the copy does not end where this part begins");
        }
        return JsonResponse.ok(Map.of());
    }

    private synchronized void release(final Instant firstSiteEnd) {
        try {
            if (isReplicaCurrentAt(firstSiteEnd)) {
                DurableFiles.move(copy, file);
            } else {
                LOGGER.warn(
                        "event=copy_not_used file={} reason=\"it was not kept to the end, and may lack payments: open"
                                + " withdrawals have to be ended by hand\"",
                        copy);
            }
            released.complete(null);
        } catch (final IOException ex) {
            released.completeExceptionally(ex);
        }
        watch.shutdown();
    }
}
