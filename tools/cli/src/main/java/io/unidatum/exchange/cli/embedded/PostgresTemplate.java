package io.unidatum.exchange.cli.embedded;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A data folder that the build made once and first starts copy, because making one takes seconds. It has the default
 * user and database, and a password that nobody knows.
 */
public final class PostgresTemplate {
    static final String USER = "exchange";
    static final String DATABASE = "exchange";

    private static final int PASSWORD_BYTES = 32;

    private final Path binaries;
    private final Path folder;

    /** Names the folders, the template beside all binaries; nothing is done yet. */
    public PostgresTemplate(final Path binaries) {
        this.binaries = binaries;
        this.folder = binaries.resolve("postgres-18-template");
    }

    /**
     * Unpacks PostgreSQL and makes the template, unless that was done before.
     *
     * @throws UserError if it cannot.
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

    /** Whether the template is there, and is for the user who is to own everything. */
    boolean fits(final String user, final String database) {
        return user.equals(USER) && database.equals(DATABASE) && Files.isReadable(folder);
    }

    void copyTo(final Path data, final String password) throws IOException {
        FileTree.delete(data);
        FileTree.copy(folder, data);
        new PostgresTools(binaries)
                .sql(data, "ALTER USER \"" + USER + "\" PASSWORD '" + password.replace("'", "''") + "'");
    }
}
