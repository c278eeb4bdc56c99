package io.unidatum.exchange.gateway.core.history;

import com.zaxxer.hikari.HikariConfig;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import java.util.Properties;
import javax.sql.DataSource;

/** The gateway's PostgreSQL connection settings, with short timeouts so that requests fail fast. Stateless. */
public final class GatewayPostgres {
    private GatewayPostgres() {}

    /** Creates an unpooled data source. */
    public static DataSource connectTo(final String url, final String user, final String password, final String name) {
        final Properties connection = new Properties();
        connection.setProperty("user", user);
        connection.setProperty("password", password);
        connection.setProperty("ApplicationName", name);
        connection.setProperty("connectTimeout", "2");
        connection.setProperty("loginTimeout", "2");
        connection.setProperty("socketTimeout", "5");
        return new PostgresServers(url, connection);
    }

    /**
     * Configures a pool that can start without PostgreSQL. It has no minimum of idle connections: otherwise it would
     * reconnect in the background with a backoff of up to 5 s, and queries would wait for that after an outage.
     */
    public static HikariConfig pool(final String name, final DataSource direct, final int size) {
        final HikariConfig config = new HikariConfig();
        config.setPoolName(name);
        config.setDataSource(direct);
        config.setMaximumPoolSize(size);
        config.setMinimumIdle(0);
        config.setInitializationFailTimeout(-1);
        return config;
    }
}
