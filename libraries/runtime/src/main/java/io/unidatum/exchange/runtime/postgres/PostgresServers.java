package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects to one of several PostgreSQL servers: the primary or, if the URL allows it and there is no primary, a
 * standby. Each server gets its own timeouts. Given the whole list, the JDBC driver would share one timeout among them,
 * so an unreachable first server would leave only 1 ms for the next. Thread safe.
 */
public final class PostgresServers extends ConnectionSource {
    private static final String SCHEME = "jdbc:postgresql://";
    /** The SQLSTATE class for connection exceptions. */
    private static final String UNREACHABLE = "08";

    private static final String PREFER_PRIMARY = "targetServerType=preferPrimary";

    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);

    private final List<Candidates> candidates;

    /** Creates the data source without connecting. Timeouts in the properties apply to each server separately. */
    public PostgresServers(final String url, final Properties properties) {
        this(url, properties, WATCH_INTERVAL);
    }

    PostgresServers(final String url, final Properties properties, final Duration watchInterval) {
        final List<String> urls = split(url);
        final List<List<String>> groups = mayUseStandby(url)
                ? List.of(withServerType(urls, "primary"), withServerType(urls, "any"))
                : List.of(urls);
        candidates = groups.stream()
                .map(group -> new Candidates(group, properties, watchInterval))
                .toList();
    }

    /** Whether the URL falls back to a standby while there is no primary. */
    public static boolean mayUseStandby(final String url) {
        return url.contains(PREFER_PRIMARY) && split(url).size() > 1;
    }

    /**
     * Removes the fallback to a standby from a URL. A pool that writes needs this, or it would keep the read-only
     * connections that it opened during a failover.
     */
    public static String primaryOnly(final String url) {
        return url.replace(PREFER_PRIMARY, "targetServerType=primary");
    }

    static boolean isUnreachable(final SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith(UNREACHABLE);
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
            final Connection connection = some.connect(failures);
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
                .filter(failure -> !isUnreachable(failure))
                .findFirst()
                .orElse(failures.get(0));
        throw new SQLException("no PostgreSQL server can be used: " + all, cause.getSQLState(), cause);
    }

    /** Servers that are tried in turn: first the last one that accepted a connection, and silent ones at the end. */
    private static final class Candidates {
        private final List<ServerConnector> servers;
        private volatile int first;

        Candidates(final List<String> urls, final Properties properties, final Duration watchInterval) {
            servers = urls.stream()
                    .map(url -> new ServerConnector(addressOf(url), url, properties, watchInterval))
                    .toList();
        }

        Connection connect(final List<SQLException> failures) {
            final List<ServerConnector> order = new ArrayList<>(servers);
            Collections.rotate(order, -first);
            final List<ServerConnector> silent =
                    order.stream().filter(ServerConnector::isSilent).toList();
            order.removeAll(silent);
            order.addAll(silent);
            for (final ServerConnector server : order) {
                try {
                    final Connection connection = server.connect();
                    first = servers.indexOf(server);
                    return connection;
                } catch (final SQLException ex) {
                    failures.add(servers.size() == 1 ? ex : named(server, ex));
                }
            }
            return null;
        }

        private static String addressOf(final String url) {
            return url.replace(SCHEME, "").replaceFirst("[/?].*", "");
        }

        private static SQLException named(final ServerConnector server, final SQLException failure) {
            return new SQLException(server.address() + ": " + failure.getMessage(), failure.getSQLState(), failure);
        }
    }
}
