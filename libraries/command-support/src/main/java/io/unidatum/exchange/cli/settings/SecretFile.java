package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Secrets in files that only their owner can read (mode 600). */
public final class SecretFile {
    private static final SecureRandom RANDOM = new SecureRandom();

    private SecretFile() {}

    /**
     * Reads a secret.
     *
     * @return the text without surrounding space, or empty if there is no such file.
     * @throws UserError if the file cannot be read or is empty.
     */
    public static Optional<String> read(final Path file, final String setting) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            final String text = Files.readString(file).strip();
            if (text.isEmpty()) {
                throw new UserError(setting + ": the file " + file + " is empty");
            }
            // Keys and backups may have been made with the mark, so dropping it would lock their owners out.
            if (text.startsWith("\uFEFF")) {
                LoggerFactory.getLogger(SecretFile.class)
                        .warn(
                                "{}: the file {} begins with a byte-order mark, which is part of the secret",
                                setting,
                                file);
            }
            return Optional.of(text);
        } catch (final CharacterCodingException ex) {
            throw new UserError(setting + ": the file " + file + " is not UTF-8: save it in that encoding");
        } catch (final IOException ex) {
            throw new UserError(setting + ": the file " + file + " cannot be read");
        }
    }

    /**
     * Reads a secret, or generates a random one and saves it to the file.
     *
     * @return the secret; a generated one is hex encoded.
     * @throws UserError if the file cannot be read or written.
     */
    public static String readOrCreate(final Path file, final String setting, final int bytes) {
        return read(file, setting).orElseGet(() -> {
            final byte[] random = new byte[bytes];
            RANDOM.nextBytes(random);
            final String secret = HexFormat.of().formatHex(random);
            write(file, setting, secret + "\n");
            return secret;
        });
    }

    /**
     * Atomically writes a file that only its owner can read.
     *
     * @param file the file to write; its folder is created if necessary.
     * @throws UserError if it cannot be written.
     */
    public static void write(final Path file, final String setting, final String text) {
        try {
            DurableFiles.replaceSecret(file, text);
        } catch (final IOException ex) {
            throw new UserError(setting + ": the file " + file + " cannot be written");
        }
    }
}
