package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.ErrorResponseException;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standbys of the active vault, of which there may be none. A payment is returned to the caller only after all of
 * them have it, so none pays a withdrawal again after a takeover. A standby that has taken over refuses further
 * payments, which fences this vault. Thread safe.
 */
final class Standbys implements AutoCloseable {
    /** The error code with which a standby says that this vault has been replaced. */
    static final String TAKEN_OVER = "TAKEN_OVER";

    private static final Logger LOGGER = LoggerFactory.getLogger(Standbys.class);
    private static final String FENCED = "a standby has taken over, so this vault never signs with its file again";

    private final RecordIdentity identity;
    private final Path fence;
    private final List<SignedFileReplicator> replicators;
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService heartbeats;
    private volatile boolean isFenced;

    /**
     * Creates the replicators without contacting a standby.
     *
     * @param writer the object whose monitor is held while the file is modified.
     */
    Standbys(final SignedFile file, final Object writer, final List<String> endpoints, final String secret)
            throws IOException {
        identity = file.identity();
        fence = file.files().fenced();
        isFenced = Files.exists(fence) && Files.readString(fence).equals(identity.text());
        replicators = endpoints.stream()
                .map(endpoint -> new SignedFileReplicator(file, writer, endpoint, secret))
                .toList();
        endpoints.forEach(endpoint -> problems.put(endpoint, endpoint + " has not been reached yet"));
        heartbeats = Executors.newScheduledThreadPool(endpoints.size(), Daemons.named("vault-copy"));
    }

    /** Updates each standby once a second, on a thread of its own, so that a silent one delays no other. */
    void startHeartbeats() {
        for (final SignedFileReplicator replicator : replicators) {
            heartbeats.scheduleWithFixedDelay(() -> sendHeartbeat(replicator), 0, 1, TimeUnit.SECONDS);
        }
    }

    RecordIdentity identity() {
        return identity;
    }

    List<String> endpoints() {
        return replicators.stream().map(SignedFileReplicator::endpoint).toList();
    }

    Diagnosis diagnosis() {
        if (isFenced) {
            return Diagnosis.down(FENCED);
        }
        final String problem = String.join("; ", problems.values());
        return problem.isEmpty()
                ? Diagnosis.UP
                : Diagnosis.degraded("the vault signs nothing until VAULT_STANDBY has its record: " + problem);
    }

    /** Fails if a standby is known to have taken over. */
    void requireActive() throws IOException {
        if (isFenced) {
            throw new IOException(FENCED);
        }
    }

    /**
     * Brings all copies up to date.
     *
     * @throws IOException unless each standby confirms that the whole file is on its disk.
     */
    void update() throws IOException {
        for (final SignedFileReplicator replicator : replicators) {
            update(replicator);
        }
    }

    @Override
    public void close() {
        heartbeats.shutdownNow();
    }

    private void sendHeartbeat(final SignedFileReplicator replicator) {
        try {
            update(replicator);
        } catch (final IOException ex) {
            LOGGER.debug("event=copy_failed reason=\"{}\"", ex.getMessage());
        }
    }

    private void update(final SignedFileReplicator replicator) throws IOException {
        requireActive();
        try {
            replicator.update();
            problems.remove(replicator.endpoint());
        } catch (final IOException ex) {
            problems.put(replicator.endpoint(), String.valueOf(ex.getMessage()));
            if (ex instanceof ErrorResponseException refusal && refusal.hasCode(TAKEN_OVER)) {
                fence(replicator.endpoint());
            }
            throw new IOException("there is no copy at VAULT_STANDBY: " + ex.getMessage(), ex);
        }
    }

    /** The fence is stored, so that it still holds if an operator removes the refusing standby from the settings. */
    private synchronized void fence(final String standby) throws IOException {
        isFenced = true;
        LOGGER.error("event=vault_fenced by={} record={}", standby, identity.text());
        DurableFiles.replace(fence, identity.text().getBytes(StandardCharsets.US_ASCII));
    }
}
