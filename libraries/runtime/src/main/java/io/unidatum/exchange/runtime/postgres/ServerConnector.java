package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;

/** Opens connections to one server, such that either side notices the loss of the other's host. Thread safe. */
final class ServerConnector {
    private static final String IDENTITY = "SELECT extract(epoch FROM pg_postmaster_start_time())::text";

    /**
     * Makes the server release a lost client's locks within 15 s, and stop waiting for a lock on behalf of a client
     * that has given up. These are not startup options, because connection poolers reject those.
     */
    private static final String SET_UP = IDENTITY + """
            , count(set_config(name, value, false))
            FROM (VALUES ('tcp_keepalives_idle', '5'), ('tcp_keepalives_interval', '2'), ('tcp_keepalives_count', '5'),
                ('tcp_user_timeout', '15000'), ('client_connection_check_interval', '2000')) AS setting (name, value)
            WHERE current_setting(name, true) IS NOT NULL AND version() LIKE '%linux%'""";

    private static final int SET_UP_TIMEOUT_MS = 5_000;

    /** An attempt that fails only after this long has timed out, as opposed to being refused. */
    private static final long TIMED_OUT_NS = TimeUnit.MILLISECONDS.toNanos(900);

    /** Addresses whose last attempt timed out. All data sources share this, so that only one waits to find out. */
    private static final Set<String> SILENT = ConcurrentHashMap.newKeySet();

    private final String address;
    private final String url;
    private final Properties properties = new Properties();
    private final ServerWatch watch;

    ServerConnector(final String address, final String url, final Properties given, final Duration watchInterval) {
        this.address = address;
        this.url = url;
        // A statement that times out does not return until its cancel request has ended.
        properties.setProperty("cancelSignalTimeout", "2");
        properties.putAll(given);
        watch = new ServerWatch(address, this::identify, watchInterval);
    }

    String address() {
        return address;
    }

    boolean isSilent() {
        return SILENT.contains(address);
    }

    Connection connect() throws SQLException {
        final long startNs = System.nanoTime();
        try {
            // Time spent on a lost host delays the discovery of the new primary.
            final Connection connection = open(isSilent() ? with("connectTimeout", "1") : properties);
            SILENT.remove(address);
            return connection;
        } catch (final SQLException ex) {
            if (System.nanoTime() - startNs >= TIMED_OUT_NS) {
                SILENT.add(address);
            } else {
                SILENT.remove(address);
            }
            throw ex;
        }
    }

    private Connection open(final Properties effective) throws SQLException {
        final AtomicReference<WatchedSocket> socket = new AtomicReference<>();
        final Connection connection = KeepAliveSocketFactory.connect(url, effective, socket::set);
        try {
            final int timeoutMs = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, SET_UP_TIMEOUT_MS);
            watch.add(socket.get(), Sql.find(connection, SET_UP, row -> row.getString(1)));
            connection.setNetworkTimeout(Runnable::run, timeoutMs);
            return connection;
        } catch (final SQLException ex) {
            CloseHelper.quietClose(connection);
            throw ex;
        }
    }

    private String identify() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, with("socketTimeout", "3"))) {
            return Sql.find(connection, IDENTITY, row -> row.getString(1));
        }
    }

    private Properties with(final String name, final String value) {
        final Properties changed = new Properties();
        changed.putAll(properties);
        changed.setProperty(name, value);
        return changed;
    }
}
