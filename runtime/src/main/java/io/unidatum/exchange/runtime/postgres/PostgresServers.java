package io.unidatum.exchange.runtime.postgres;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Connections to one of several PostgreSQL servers, as the address demands: the primary, or a standby if there is no
 * primary. Each server is asked with time limits of its own. The driver, given the whole list, shares one limit among
 * all, so that a first server without power leaves 1 ms for the next. Thread safe.
 */
public final class PostgresServers implements DataSource {
    private static final String SCHEME = "jdbc:postgresql://";
    /** Class of SQL states. */
    private static final String UNREACHABLE = "08";

    private static final String PREFER_PRIMARY = "targetServerType=preferPrimary";

    private final Properties properties;
    private final List<Candidates> candidates;

    /** Connects to nothing yet. Time limits among the driver's properties are each server's own. */
    public PostgresServers(final String url, final Properties properties) {
        this.properties = new Properties();
        this.properties.putAll(properties);
        final List<String> urls = split(url);
        candidates = urls.size() > 1 && url.contains(PREFER_PRIMARY)
                ? List.of(new Candidates(demand(urls, "primary")), new Candidates(demand(urls, "any")))
                : List.of(new Candidates(urls));
    }

    private static List<String> split(final String url) {
        final int end = url.indexOf('/', SCHEME.length());
        if (!url.startsWith(SCHEME) || end < 0) {
            return List.of(url);
        }
        return Stream.of(url.substring(SCHEME.length(), end).split(","))
                .map(host -> SCHEME + host.strip() + url.substring(end))
                .toList();
    }

    private static List<String> demand(final List<String> urls, final String role) {
        return urls.stream()
                .map(url -> url.replace(PREFER_PRIMARY, "targetServerType=" + role))
                .toList();
    }

    @Override
    public Connection getConnection() throws SQLException {
        final List<SQLException> failures = new ArrayList<>();
        for (final Candidates some : candidates) {
            final Connection connection = some.connect(properties, failures);
            if (connection != null) {
                return connection;
            }
        }
        if (failures.size() == 1) {
            throw failures.get(0);
        }
        final String all = failures.stream().map(SQLException::getMessage).collect(Collectors.joining("; "));
        // What a server says tells more than that another one cannot be reached.
        final SQLException cause = failures.stream()
                .filter(failure -> !String.valueOf(failure.getSQLState()).startsWith(UNREACHABLE))
                .findFirst()
                .orElse(failures.get(0));
        throw new SQLException("no PostgreSQL server can be used: " + all, cause.getSQLState(), cause);
    }

    @Override
    public Connection getConnection(final String user, final String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("user and password are among the properties");
    }

    @Override
    public PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(final PrintWriter out) {}

    /** Changes nothing: the properties have the limits. */
    @Override
    public void setLoginTimeout(final int seconds) {}

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(final Class<T> type) throws SQLException {
        throw new SQLException("this does not wrap " + type.getName());
    }

    @Override
    public boolean isWrapperFor(final Class<?> type) {
        return false;
    }

    /** Servers that are asked in turn, the one that answered last first. */
    private static final class Candidates {
        private final List<String> urls;
        private volatile int first;

        Candidates(final List<String> urls) {
            this.urls = urls;
        }

        Connection connect(final Properties properties, final List<SQLException> failures) {
            final int start = first;
            for (int i = 0; i < urls.size(); i++) {
                final int index = (start + i) % urls.size();
                try {
                    final Connection connection = DriverManager.getConnection(urls.get(index), properties);
                    first = index;
                    return connection;
                } catch (final SQLException ex) {
                    failures.add(urls.size() == 1 ? ex : named(urls.get(index), ex));
                }
            }
            return null;
        }

        private static SQLException named(final String url, final SQLException failure) {
            final String host = url.substring(SCHEME.length(), url.indexOf('/', SCHEME.length()));
            return new SQLException(host + ": " + failure.getMessage(), failure.getSQLState(), failure);
        }
    }
}
