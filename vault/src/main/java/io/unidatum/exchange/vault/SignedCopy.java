package io.unidatum.exchange.vault;

import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;

/**
 * Keeps a copy of the vault's file at the second site's {@link StandbyVault}. Nothing is shown to anybody before it is
 * there, so that site never pays a withdrawal again. Thread safe.
 */
final class SignedCopy {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final JsonClient client = new JsonClient(TIMEOUT);
    private final Path file;
    private final Object writer;
    private final String endpoint;
    private final String secret;
    private Object copiedFile;
    private long copied;

    /**
     * Constructs it.
     *
     * @param writer whose monitor is held while the file is being changed.
     * @param endpoint of the other vault, as host:port.
     */
    SignedCopy(final Path file, final Object writer, final String endpoint, final String secret) {
        this.file = file;
        this.writer = writer;
        this.endpoint = endpoint;
        this.secret = secret;
    }

    /**
     * Sends what the copy lacks: nothing, if only to say that it is still being kept.
     *
     * @throws IOException unless it is on the other vault's disk.
     */
    synchronized void update() throws IOException {
        final long offset;
        final byte[] bytes;
        synchronized (writer) {
            // Now and then the file is written anew.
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
        try {
            client.post(endpoint, StandbyVault.PATH + "?offset=" + offset, secret, bytes);
        } catch (final IOException ex) {
            throw new IOException("there is no copy at VAULT_STANDBY: " + ex.getMessage(), ex);
        }
        copied = offset + bytes.length;
    }
}
