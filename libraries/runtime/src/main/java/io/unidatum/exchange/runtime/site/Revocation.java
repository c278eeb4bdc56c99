package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A holder's record of the last revoked epoch of its site, which survives the loss of grantor state. Thread safe. */
final class Revocation {
    private static final Logger LOGGER = LoggerFactory.getLogger(Revocation.class);

    private final Path file;
    private volatile long epoch;

    Revocation(final Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            final String text =
                    Files.readString(file, StandardCharsets.ISO_8859_1).strip();
            if (!text.matches("[1-9][0-9]{0,9}")) {
                throw new IOException(file + " records that another site has taken over, but it is damaged");
            }
            epoch = Long.parseLong(text);
            log();
        }
    }

    /** Returns the last revoked epoch, or 0 if none has been revoked. Never blocks on disk I/O. */
    long epoch() {
        return epoch;
    }

    synchronized void raiseTo(final long revoked) {
        if (revoked <= epoch) {
            return;
        }
        // Update the field before the file, so that a stalled disk cannot prolong the lease.
        epoch = revoked;
        try {
            DurableFiles.replace(file, (revoked + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (final IOException ex) {
            LOGGER.error("event=revocation_not_recorded file={} reason=\"{}\"", file, ex.toString());
        }
        log();
    }

    private void log() {
        LOGGER.warn("event=site_revoked epoch={} file={} reason=\"the other site has taken over\"", epoch, file);
    }
}
