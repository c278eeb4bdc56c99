package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;

/**
 * Replicates the vault's file to one {@link StandbyVault}. Thread safe.
 */
final class SignedFileReplicator {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final JsonClient client = new JsonClient(TIMEOUT);
    private final Path file;
    private final RecordIdentity identity;
    private final Object writer;
    private final String endpoint;
    private final String secret;
    private Object copiedFile;
    private long copied;

    /**
     * Creates a replicator.
     *
     * @param writer the object whose monitor is held while the file is modified.
     * @param endpoint the standby vault's host:port.
     */
    SignedFileReplicator(final SignedFile signed, final Object writer, final String endpoint, final String secret) {
        file = signed.files().file();
        identity = signed.identity();
        this.writer = writer;
        this.endpoint = endpoint;
        this.secret = secret;
    }

    String endpoint() {
        return endpoint;
    }

    /**
     * Sends the bytes that the standby lacks. An empty update serves as a heartbeat.
     *
     * @throws IOException if the standby does not confirm that they are on its disk.
     */
    synchronized void update() throws IOException {
        final long offset;
        final byte[] bytes;
        synchronized (writer) {
            // Compaction replaces the file, which must then be sent in full.
            final Object key =
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            offset = key.equals(copiedFile) ? copied : 0;
            copiedFile = key;
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(offset);
                bytes = in.readAllBytes();
            }
        }
        copied = 0;
        client.post(endpoint, StandbyVault.PATH + "?offset=" + offset + "&record=" + identity.text(), secret, bytes);
        copied = offset + bytes.length;
    }
}
