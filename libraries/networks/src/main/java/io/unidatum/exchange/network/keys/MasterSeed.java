package io.unidatum.exchange.network.keys;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The seed from which all wallet keys are derived: hex digits in a file that only its owner can read. Never printed,
 * never in PostgreSQL. Losing it loses the wallets.
 */
public final class MasterSeed {
    private static final int MIN_LENGTH = 16;
    private static final int MAX_LENGTH = 64;
    private static final int NEW_LENGTH = 32;

    private final byte[] bytes;

    private MasterSeed(final byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Creates a seed from a copy of the bytes.
     *
     * @param bytes 16 to 64 bytes.
     * @throws IllegalArgumentException if the length is out of range.
     */
    public static MasterSeed of(final byte[] bytes) {
        if (bytes.length < MIN_LENGTH || bytes.length > MAX_LENGTH) {
            throw new IllegalArgumentException("a seed must have " + MIN_LENGTH + " to " + MAX_LENGTH + " bytes");
        }
        return new MasterSeed(bytes.clone());
    }

    /**
     * Loads a seed.
     *
     * @param file with 32 to 128 hex digits; lines that start with # are skipped.
     * @throws IOException if the file cannot be read, others may read it, or it holds no seed.
     */
    public static MasterSeed load(final Path file) throws IOException {
        return parse(String.join("", lines(file)), file);
    }

    /**
     * Loads retired seeds.
     *
     * @param file one seed of 32 to 128 hex digits per line; lines that start with # are skipped.
     * @throws IOException if the file is unreadable, is accessible to other users, or has an invalid line.
     */
    public static List<MasterSeed> loadAll(final Path file) throws IOException {
        final List<MasterSeed> seeds = new ArrayList<>();
        for (final String line : lines(file)) {
            seeds.add(parse(line, file));
        }
        return seeds;
    }

    private static List<String> lines(final Path file) throws IOException {
        final List<String> lines = TextFile.read(file)
                .lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .map(String::strip)
                .toList();
        for (final PosixFilePermission permission : Files.getPosixFilePermissions(file)) {
            if (!permission.name().startsWith("OWNER")) {
                throw new IOException("the custody seed is readable by others: chmod 600 " + file);
            }
        }
        return lines;
    }

    private static MasterSeed parse(final String digits, final Path file) throws IOException {
        try {
            return of(HexFormat.of().parseHex(digits));
        } catch (final IllegalArgumentException ex) {
            // The cause is left out: it could quote the seed.
            throw new IOException(file + " contains no seed: it must be 32 to 128 hex digits");
        }
    }

    /**
     * Loads a seed, or generates and saves a random one if the file does not exist.
     *
     * @param file to read or create, with its folder.
     * @throws IOException if the file cannot be read or written.
     */
    public static MasterSeed loadOrCreate(final Path file) throws IOException {
        if (Files.exists(file)) {
            return load(file);
        }
        final byte[] random = new byte[NEW_LENGTH];
        new SecureRandom().nextBytes(random);
        DurableFiles.replaceSecret(
                file,
                "# Master seed of the exchange's DeCoin wallets. Keep it secret, and keep a copy: it is the money.\n"
                        + HexFormat.of().formatHex(random) + "\n");
        return of(random);
    }

    byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public String toString() {
        return "MasterSeed{secret}";
    }
}
