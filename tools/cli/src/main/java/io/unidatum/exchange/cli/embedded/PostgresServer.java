package io.unidatum.exchange.cli.embedded;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.ledger.PostgresProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * An embedded PostgreSQL server with fsync enabled. PostgreSQL refuses to run as root, so when root starts it, it runs
 * as an unmapped user in a new user namespace.
 */
public final class PostgresServer {
    private static final String OWN_ADDRESSES = "host all all samehost scram-sha-256\n";
    private static final String WRONG_PASSWORD = "28P01";

    private final PostgresTools tools;
    private final PostgresTemplate template;
    private final Path folder;
    private final String host;
    private final int port;
    private final String database;
    private final String user;
    private final String password;

    /** Configures a server without starting it. The given user owns all database objects. */
    public PostgresServer(
            final Path binaries,
            final Path folder,
            final String host,
            final int port,
            final String database,
            final String user,
            final String password) {
        this.tools = new PostgresTools(binaries);
        this.template = new PostgresTemplate(binaries);
        this.folder = folder;
        this.host = host;
        this.port = port;
        this.database = database;
        this.user = user;
        this.password = password;
    }

    /**
     * Extracts the binaries and creates the data folder and database, if necessary. Removes the lock file of a server
     * that was killed.
     *
     * @throws UserError if any step fails.
     */
    public void prepare() {
        tools.unpack();
        final Path mark = folder.resolve("exchange.ready");
        if (Files.exists(mark)) {
            PostgresLockFile.removeIfStale(folder);
            return;
        }
        try {
            // Both branches discard any files left by an interrupted first start.
            if (template.fits(user, database)) {
                template.copyTo(folder, password);
            } else {
                tools.initialise(folder, user, password, database);
            }
            // By default only loopback clients are admitted, but the server may listen on another local address.
            Files.writeString(folder.resolve("pg_hba.conf"), OWN_ADDRESSES, StandardOpenOption.APPEND);
            Files.createFile(mark);
        } catch (final IOException ex) {
            throw new UserError(folder + " cannot be written: " + ex.getMessage());
        }
    }

    /** Returns the start command. The resulting process is the server itself; SIGINT triggers a fast shutdown. */
    public List<String> command() {
        final List<String> arguments = new ArrayList<>(List.of("-D", folder.toString()));
        final List<String> settings = new ArrayList<>(List.of(
                "listen_addresses=" + host,
                "port=" + port,
                "unix_socket_directories=",
                "timezone=UTC",
                "log_timezone=UTC",
                "log_checkpoints=off"));
        settings.addAll(PostgresProfile.of(System.getenv("JVM_PROFILE")).settings());
        for (final String setting : settings) {
            arguments.add("-c");
            arguments.add(setting);
        }
        return tools.command("postgres", arguments);
    }

    /**
     * Returns whether the database accepts connections.
     *
     * @throws UserError if the password is wrong.
     */
    public boolean isReady() {
        final Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        properties.setProperty("loginTimeout", "2");
        properties.setProperty("connectTimeout", "1");
        try (Connection connection =
                DriverManager.getConnection("jdbc:postgresql://" + host + ":" + port + "/" + database, properties)) {
            return connection.isValid(1);
        } catch (final SQLException ex) {
            if (WRONG_PASSWORD.equals(ex.getSQLState())) {
                throw new UserError("POSTGRES_PASSWORD is not the one that the database in " + folder
                        + " was made with: set it to that, or erase the data folder");
            }
            return false;
        }
    }
}
