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
 * Connects to one of several PostgreSQL servers: the primary or, if the URL allows it and there is no primary, a
 * standby. Each server gets its own timeouts. Given the whole list, the JDBC driver would share one timeout among them,
 * so an unreachable first server would leave only 1 ms for the next. Thread safe.
 */
public final class PostgresServers implements DataSource {
    private static final String SCHEME = "jdbc:postgresql://";
    /** The SQLSTATE class for connection exceptions. */
    private static final String UNREACHABLE = "08";

    private static final String PREFER_PRIMARY = "targetServerType=preferPrimary";

    private final Properties properties;
    private final List<Candidates> candidates;

    /** Creates the data source without connecting. Timeouts in the properties apply to each server separately. */
    public PostgresServers(final String url, final Properties properties) {
        this.properties = new Properties();
        this.properties.putAll(properties);
        final List<String> urls = split(url);
        candidates = urls.size() > 1 && url.contains(PREFER_PRIMARY)
                ? List.of(new Candidates(withServerType(urls, "primary")), new Candidates(withServerType(urls, "any")))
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

    private static List<String> withServerType(final List<String> urls, final String role) {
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
        // Prefer an error that a server reported, which is more informative than a connection failure.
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

    /** Does nothing, because timeouts are set through the connection properties. */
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

    /** Servers that are tried in turn, starting with the last one that accepted a connection. */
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
