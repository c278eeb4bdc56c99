package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Reproduces the protocol and file format of the grantor in the last build whose leases had no epoch, for compatibility
 * tests. Thread safe.
 */
final class OlderGrantor {
    static final String GRANT = "/internal/lease";
    private static final String REVOKE = "/internal/revoke-leases";

    private final Path file;
    private State state;
    /** Initialised to the start-up time, because the previous process may have just granted a lease. */
    private long grantedNs = System.nanoTime();

    /** The state stored in the file. */
    enum State {
        UNUSED,
        GRANTING,
        REVOKED
    }

    /**
     * Resumes from a file, which need not exist.
     *
     * @throws IOException if it cannot be read.
     */
    OlderGrantor(final Path file) throws IOException {
        this.file = file;
        state = Files.exists(file) ? State.valueOf(Files.readString(file).strip()) : State.UNUSED;
    }

    /** Registers the endpoints. The secret authorises revocations. */
    void serveAt(final StatusServer server, final String secret) {
        server.serve(GRANT, request -> grant()).command(REVOKE, secret, request -> revoke());
    }

    synchronized State state() {
        return state;
    }

    /**
     * Returns the time of the last grant by any process in epoch milliseconds, or 0. It is stored as the file's
     * modification time.
     */
    synchronized long lastGrantMs() {
        return file.toFile().lastModified();
    }

    /**
     * Revokes another grantor's leases.
     *
     * @return the time since it may last have granted one.
     * @throws IOException if the revocation fails.
     */
    static Duration revokeAt(final JsonClient client, final String endpoint, final String secret) throws IOException {
        return Duration.ofMillis(client.post(endpoint, REVOKE, secret, new byte[0])
                .path("grantedAgoMs")
                .asLong());
    }

    private synchronized JsonResponse grant() throws IOException {
        if (state == State.REVOKED) {
            return JsonResponse.error(409, "REVOKED", "the other site has taken over");
        }
        become(State.GRANTING);
        grantedNs = System.nanoTime();
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        return JsonResponse.ok(Map.of());
    }

    private synchronized JsonResponse revoke() throws IOException {
        final long lastGrantMs = lastGrantMs();
        become(State.REVOKED);
        Files.setLastModifiedTime(file, FileTime.fromMillis(lastGrantMs));
        return JsonResponse.ok(Map.of("grantedAgoMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - grantedNs)));
    }

    private void become(final State next) throws IOException {
        if (next != state) {
            DurableFiles.replace(file, (next + "\n").getBytes(StandardCharsets.US_ASCII));
            state = next;
        }
    }
}
