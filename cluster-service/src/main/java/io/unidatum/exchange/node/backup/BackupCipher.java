package io.unidatum.exchange.node.backup;

import io.unidatum.exchange.runtime.DurableFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Compresses and encrypts files in the format of {@code gzip | openssl enc -aes-256-cbc -pbkdf2}, so that standard
 * tools can read a backup. As in pgBackRest's repository, damage is detected by checksums of the plaintext.
 * Thread safe.
 */
public final class BackupCipher {
    /** The suffix of an encrypted file's name. */
    public static final String SUFFIX = ".gz.enc";

    private static final byte[] MAGIC = "Salted__".getBytes(StandardCharsets.US_ASCII);
    private static final int SALT_LENGTH = 8;
    private static final int KEY_LENGTH = 32;
    private static final int IV_LENGTH = 16;
    private static final int ITERATIONS = 10_000;
    private static final int BUFFER_LENGTH = 64 * 1024;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String key;

    public BackupCipher(final String key) {
        this.key = key;
    }

    /** Writes an encrypted copy of a file and forces it to disk. */
    public void encrypt(final Path from, final Path to) throws IOException {
        final byte[] salt = new byte[SALT_LENGTH];
        RANDOM.nextBytes(salt);
        try (OutputStream file = Files.newOutputStream(to)) {
            file.write(MAGIC);
            file.write(salt);
            try (OutputStream out = new FastGzip(new CipherOutputStream(file, cipher(Cipher.ENCRYPT_MODE, salt)))) {
                Files.copy(from, out);
            }
        }
        DurableFiles.flush(to);
    }

    /** Opens an encrypted file and returns its plaintext. */
    public InputStream open(final Path file) throws IOException {
        final InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_LENGTH);
        try {
            final byte[] magic = in.readNBytes(MAGIC.length);
            final byte[] salt = in.readNBytes(SALT_LENGTH);
            if (!Arrays.equals(magic, MAGIC) || salt.length < SALT_LENGTH) {
                throw new IOException("invalid header");
            }
            return new Gunzip(new CipherInputStream(in, cipher(Cipher.DECRYPT_MODE, salt)), file);
        } catch (final IOException ex) {
            in.close();
            throw new IOException(file + " is damaged, or BACKUP_KEY_FILE is not the key that encrypted it", ex);
        }
    }

    private Cipher cipher(final int mode, final byte[] salt) {
        try {
            final PBEKeySpec spec =
                    new PBEKeySpec(key.toCharArray(), salt, ITERATIONS, (KEY_LENGTH + IV_LENGTH) * Byte.SIZE);
            final byte[] derived = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            final Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            cipher.init(
                    mode,
                    new SecretKeySpec(derived, 0, KEY_LENGTH, "AES"),
                    new IvParameterSpec(derived, KEY_LENGTH, IV_LENGTH));
            return cipher;
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Names the file in errors, which would otherwise speak only of padding or compression. */
    private static final class Gunzip extends GZIPInputStream {
        private final Path file;

        Gunzip(final InputStream in, final Path file) throws IOException {
            super(in, BUFFER_LENGTH);
            this.file = file;
        }

        @Override
        public int read(final byte[] bytes, final int offset, final int length) throws IOException {
            try {
                return super.read(bytes, offset, length);
            } catch (final IOException ex) {
                throw new IOException(file + " is damaged, use another backup: " + ex.getMessage(), ex);
            }
        }
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(final OutputStream out) throws IOException {
            super(out, BUFFER_LENGTH);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
