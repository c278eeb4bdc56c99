package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;

/** PostgreSQL connection settings. Read-only after parsing. */
public final class PostgresSettings extends SettingGroup {
    private static final String CONNECT_TIMEOUT_S = "5";

    public final PostgresOptions server = new PostgresOptions();

    @Override
    protected List<Object> owners() {
        return List.of(server);
    }

    /** Returns the connection options with the password loaded and the certificate path resolved. */
    public PostgresOptions resolved(final DataSettings data) {
        server.password = new Secret(password(data));
        server.rootCertFile = server.rootCertFile == null ? null : data.resolve(server.rootCertFile);
        return server;
    }

    /** Returns the JDBC URL, which contains no password. */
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

    /** Returns an unpooled data source for commands that run only a few queries. */
    public DataSource connections(final DataSettings data, final String name) {
        return connections(data, name, server.database);
    }

    /** Returns a data source for another database on the same server. */
    public DataSource connections(final DataSettings data, final String name, final String other) {
        return source(data, name, jdbcUrl(data, other));
    }

    /** Returns an unpooled data source that never falls back to a standby. */
    public DataSource primaryConnections(final DataSettings data, final String name) {
        return source(data, name, PostgresServers.primaryOnly(jdbcUrl(data)));
    }

    private DataSource source(final DataSettings data, final String name, final String url) {
        final Properties properties = new Properties();
        properties.setProperty("user", server.user);
        properties.setProperty("password", password(data));
        properties.setProperty("ApplicationName", name);
        properties.setProperty("connectTimeout", CONNECT_TIMEOUT_S);
        properties.setProperty("loginTimeout", CONNECT_TIMEOUT_S);
        return new PostgresServers(url, properties);
    }

    /** Returns a data source for the same database on other servers. */
    public DataSource connectionsAt(final DataSettings data, final String name, final EndpointList servers) {
        final String own = server.host;
        server.host = servers.toString();
        try {
            return connections(data, name);
        } finally {
            server.host = own;
        }
    }

    /** Converts a database failure into an error for the user. */
    public UserError unusable(final SQLException failure) {
        return new UserError("PostgreSQL at " + server.host + " cannot be used: " + failure.getMessage());
    }

    /** Appends the connection options to the command line of a PostgreSQL client program. */
    public List<String> command(final String... program) {
        final List<String> command = new ArrayList<>(List.of(program));
        command.add("--host=" + server.hosts((name, ownPort) -> name));
        command.add("--port=" + server.hosts((name, ownPort) -> ownPort));
        command.add("--username=" + server.user);
        command.add("--dbname=" + server.database);
        return command;
    }

    /** Returns the libpq environment variables for {@link #command}. They keep the password off the command line. */
    public Map<String, String> environment(final DataSettings data) {
        return Map.of(
                "PGPASSWORD", password(data),
                "PGSSLMODE", server.sslMode(),
                "PGSSLROOTCERT", rootCertFile(data),
                // With several servers, require the primary: a standby may cancel long queries.
                "PGTARGETSESSIONATTRS", server.host.contains(",") ? "primary" : "any");
    }

    /** Returns the absolute path of the root certificate file, or an empty string if it is not set. */
    public String rootCertFile(final DataSettings data) {
        return data.resolveOrEmpty(server.rootCertFile);
    }

    /** Returns the password from the setting or its file, or an empty string if there is none. */
    public String password(final DataSettings data) {
        return data.secret(server.password, server.passwordFile, "POSTGRES_PASSWORD_FILE")
                .orElse("");
    }
}
