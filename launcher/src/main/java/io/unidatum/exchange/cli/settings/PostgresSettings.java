package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.settings.Endpoints;
import io.unidatum.exchange.runtime.settings.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;

/** Where PostgreSQL is. Not to be changed afterwards. */
public final class PostgresSettings extends SettingGroup {
    private static final String CONNECT_TIMEOUT_S = "5";

    public final PostgresOptions server = new PostgresOptions();

    @Override
    protected List<Object> owners() {
        return List.of(server);
    }

    /** The server for a component, with its password read and its certificates found. */
    public PostgresOptions resolved(final DataSettings data) {
        server.password = new Secret(password(data));
        server.rootCertFile = server.rootCertFile == null ? null : data.resolve(server.rootCertFile);
        return server;
    }

    /** Address of the database for JDBC, without a password. */
    public String jdbcUrl(final DataSettings data) {
        return jdbcUrl(data, server.database);
    }

    private String jdbcUrl(final DataSettings data, final String of) {
        final String rootCert = rootCertFile(data);
        return server.url(of) + "?sslmode="
                + server.sslMode()
                + (rootCert.isEmpty() ? "" : "&sslrootcert=" + URLEncoder.encode(rootCert, StandardCharsets.UTF_8))
                + (server.host.contains(",") ? "&targetServerType=preferPrimary" : "");
    }

    /** Connections for a command that asks a few questions. */
    public DataSource connections(final DataSettings data, final String name) {
        return connections(data, name, server.database);
    }

    /** Connections to another database of the same server. */
    public DataSource connections(final DataSettings data, final String name, final String other) {
        final Properties properties = new Properties();
        properties.setProperty("user", server.user);
        properties.setProperty("password", password(data));
        properties.setProperty("ApplicationName", name);
        properties.setProperty("connectTimeout", CONNECT_TIMEOUT_S);
        properties.setProperty("loginTimeout", CONNECT_TIMEOUT_S);
        return new PostgresServers(jdbcUrl(data, other), properties);
    }

    /** Connections to the same database on other servers. */
    public DataSource connectionsAt(final DataSettings data, final String name, final Endpoints servers) {
        final String own = server.host;
        server.host = servers.toString();
        try {
            return connections(data, name);
        } finally {
            server.host = own;
        }
    }

    /** What to tell the user when one of these connections fails. */
    public UserError unusable(final SQLException failure) {
        return new UserError("PostgreSQL at " + server.host + " cannot be used: " + failure.getMessage());
    }

    /** The whole command by which one of PostgreSQL's own programs reaches the database. */
    public List<String> command(final String... program) {
        final List<String> command = new ArrayList<>(List.of(program));
        command.add("--host=" + server.hosts((name, ownPort) -> name));
        command.add("--port=" + server.hosts((name, ownPort) -> ownPort));
        command.add("--username=" + server.user);
        command.add("--dbname=" + server.database);
        return command;
    }

    /** The libpq variables that {@link #command} needs besides: the password never stands on a command line. */
    public Map<String, String> environment(final DataSettings data) {
        return Map.of(
                "PGPASSWORD", password(data),
                "PGSSLMODE", server.sslMode(),
                "PGSSLROOTCERT", rootCertFile(data),
                // Of several servers the first that answers may be a standby, which cancels long queries.
                "PGTARGETSESSIONATTRS", server.host.contains(",") ? "primary" : "any");
    }

    /** Absolute path of the certificates; empty if there are none. */
    public String rootCertFile(final DataSettings data) {
        return data.resolveOrEmpty(server.rootCertFile);
    }

    /** The password from wherever it is set; empty if it is not. */
    public String password(final DataSettings data) {
        return data.secret(server.password, server.passwordFile, "POSTGRES_PASSWORD_FILE")
                .orElse("");
    }
}
