package io.unidatum.exchange.gateway.history;

import com.zaxxer.hikari.HikariConfig;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import java.util.Properties;
import javax.sql.DataSource;

/** How the gateway connects to PostgreSQL: it would rather do without than wait long. Stateless. */
public final class GatewayPostgres {
    private GatewayPostgres() {}

    /** A source of connections without a pool. */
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
     * For a pool that starts without PostgreSQL, and keeps no connection idle: to keep one, it would look for
     * PostgreSQL on its own, in the end every 5 s, and each question would wait for that after its return.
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
