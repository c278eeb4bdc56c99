package io.unidatum.exchange.runtime.postgres;

import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.nio.file.Path;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** PostgreSQL connection settings and credentials. Do not modify them once they are in use. */
public final class PostgresOptions {
    @Setting(
            name = "POSTGRES_HOST",
            label = "HOST",
            form = TextForm.DATABASE_HOSTS,
            text = "PostgreSQL host; with standbys, list all of them, and the primary is found automatically. If set, "
                    + "`run` uses this server and starts none")
    public String host = "127.0.0.1";

    @Setting(name = "POSTGRES_PORT", text = "PostgreSQL port")
    public int port = 5_432;

    @Setting(name = "POSTGRES_DB", label = "NAME", text = "Name of the database")
    public String database = "exchange";

    @Setting(name = "POSTGRES_USER", label = "NAME", text = "Name of the database user")
    public String user = "exchange";

    @Setting(
            name = "POSTGRES_PASSWORD",
            text = "Password of the database user. `run` creates a random one if there is none")
    public Secret password;

    /** This class does not read the file; the caller loads it into {@link #password}. */
    @Setting(name = "POSTGRES_PASSWORD_FILE", text = "File with the password, read if POSTGRES_PASSWORD is not set")
    public Path passwordFile = Path.of("DATA_DIR/secrets/postgres.password");

    @Setting(
            name = "POSTGRES_SSL_MODE",
            label = "MODE",
            words = {"disable", "allow", "prefer", "require", "verify-ca", "verify-full"},
            text = "Encryption of connections to PostgreSQL, as in libpq's sslmode. Default: verify-full with "
                    + "POSTGRES_SSL_ROOT_CERT_FILE, otherwise prefer, which checks no certificate")
    private String sslMode;

    @Setting(
            name = "POSTGRES_SSL_ROOT_CERT_FILE",
            text = "PEM file with the CA certificates to verify PostgreSQL's certificate with")
    public Path rootCertFile;

    /** Returns the JDBC URL of a database on this server, without parameters. */
    public String url(final String name) {
        return "jdbc:postgresql://" + hosts((each, ownPort) -> each + ":" + ownPort) + "/" + name;
    }

    /** Returns the effective libpq sslmode, which controls encryption and certificate verification. */
    public String sslMode() {
        return sslMode != null ? sslMode : rootCertFile == null ? "prefer" : "verify-full";
    }

    /** Formats each host and port with the given function, and joins the results with commas. */
    public String hosts(final BinaryOperator<String> text) {
        return Stream.of(host.split(","))
                .map(part -> part.split(":"))
                .map(part -> text.apply(part[0], part.length > 1 ? part[1] : Integer.toString(port)))
                .collect(Collectors.joining(","));
    }
}
