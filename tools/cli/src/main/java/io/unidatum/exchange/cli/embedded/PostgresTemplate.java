package io.unidatum.exchange.cli.embedded;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.file.PathUtils;

/**
 * A PostgreSQL data folder that is created at build time and copied on first start, because initdb takes seconds. It
 * has the default user and database, and a random password that is discarded.
 */
public final class PostgresTemplate {
    static final String USER = "exchange";
    static final String DATABASE = "exchange";

    private static final int PASSWORD_BYTES = 32;

    private final Path binaries;
    private final Path folder;

    /** Locates the template in the binaries folder without creating it. */
    public PostgresTemplate(final Path binaries) {
        this.binaries = binaries;
        this.folder = binaries.resolve("postgres-18-template");
    }

    /**
     * Extracts PostgreSQL and creates the template unless it already exists.
     *
     * @throws UserError if either step fails.
     */
    public void prepare() {
        if (Files.isDirectory(folder)) {
            return;
        }
        final PostgresTools tools = new PostgresTools(binaries);
        final Path temporary = folder.resolveSibling(folder.getFileName() + ".tmp");
        final byte[] password = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(password);
        try {
            Files.createDirectories(binaries);
            tools.unpack();
            tools.initialise(temporary, USER, HexFormat.of().formatHex(password), DATABASE);
            Files.move(temporary, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException ex) {
            throw new UserError(folder + " cannot be written: " + ex.getMessage());
        }
    }

    /** Returns whether the template exists and has the given user and database. */
    boolean fits(final String user, final String database) {
        return user.equals(USER) && database.equals(DATABASE) && Files.isReadable(folder);
    }

    void copyTo(final Path data, final String password) throws IOException {
        FileUtils.deleteDirectory(data.toFile());
        // PostgreSQL refuses a folder that others can read, and the copy keeps only the permissions of files.
        Files.createDirectory(data, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        PathUtils.copyDirectory(folder, data, StandardCopyOption.COPY_ATTRIBUTES);
        new PostgresTools(binaries)
                .sql(data, "ALTER USER \"" + USER + "\" PASSWORD '" + password.replace("'", "''") + "'");
    }
}
