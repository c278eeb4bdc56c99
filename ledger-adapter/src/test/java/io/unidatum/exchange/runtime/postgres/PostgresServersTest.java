package io.unidatum.exchange.runtime.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests connections when a server or its standby is lost. It is here because the fixtures depend on the runtime. */
@Slow
class PostgresServersTest {
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(50);

    /** A server whose synchronous standby is absent. */
    private static TestPostgres lonely;

    private final TestPostgres postgres = TestPostgres.shared();

    @BeforeAll
    static void start() throws SQLException {
        lonely = TestPostgres.own();
        lonely.execute("postgres", "CREATE TABLE payment (id int)");
        lonely.loseStandby();
    }

    @AfterAll
    static void stop() {
        lonely.close();
    }

    @Test
    void shouldEndACallToAHostThatHasVanished() throws Exception {
        try (CutLine line = new CutLine(postgres.port());
                Connection connection = connect(line.port(), "1")) {
            line.silence();

            assertEndsWith("08006", () -> Sql.number(connection, "SELECT 1"));
        }
    }

    @Test
    void shouldEndACallWhenTheAddressLeadsToAnotherServer() throws Exception {
        try (CutLine service = new CutLine(postgres.port());
                Connection connection = connect(service.port(), "30")) {
            service.silence();
            service.redirect(lonely.port());

            assertEndsWith("08006", () -> Sql.number(connection, "SELECT 1"));
        }
    }

    @Test
    void shouldLetASlowCallFinish() throws SQLException {
        try (Connection connection = connect(postgres.port(), "30")) {
            assertThat(Sql.number(connection, "SELECT 7 FROM pg_sleep(0.6)")).isEqualTo(7);
        }
    }

    @Test
    void shouldMakeTheServerNoticeALostClient() throws SQLException {
        try (Connection connection = connect(postgres.port(), "30")) {
            assertThat(Sql.number(connection, "SHOW tcp_user_timeout")).isEqualTo(15_000);
            assertThat(Sql.number(connection, "SHOW tcp_keepalives_idle")).isEqualTo(5);
        }
    }

    @Test
    void shouldNotTrustACommitWhoseWaitForTheStandbyWasCancelled() throws SQLException {
        try (Connection connection = connect(lonely.port(), "30")) {
            assertEndsWith("08007", () -> Sql.change(connection, "INSERT INTO payment VALUES (1)"));
            assertEndsWith("08007", () -> Sql.number(connection, "INSERT INTO payment VALUES (2) RETURNING id"));
        }
        final Database database = new Database(lonely.connections("postgres"));
        assertEndsWith(
                "08007",
                () -> database.transact(connection -> Sql.change(connection, "INSERT INTO payment VALUES (3)")));
    }

    @Test
    void shouldRetryForAPoolOnlyWhileCallersWait() throws Exception {
        try (CutLine line = new CutLine(postgres.port())) {
            final AtomicBoolean isAwaited = new AtomicBoolean();
            final PoolConnector connector = new PoolConnector(source(line.port(), "30"), () -> {
                line.mend();
                return isAwaited.get();
            });
            line.cut();
            assertThatThrownBy(connector::getConnection).isInstanceOf(SQLException.class);
            assertThatThrownBy(connector::getConnection).isInstanceOf(SQLException.class);

            line.cut();
            isAwaited.set(true);
            try (Connection connection = connector.getConnection()) {
                assertThat(connection.isValid(30)).isTrue();
            }
        }
    }

    /** Runs a call, and cancels any wait for the standby meanwhile. */
    private static void assertEndsWith(final String sqlState, final Callable<?> call) {
        final FutureTask<?> task = new FutureTask<>(call);
        Daemons.start("call", task);
        await().until(() -> task.isDone() || lonely.cancelWaitsForStandby());
        assertThatThrownBy(task::get).cause().isInstanceOfSatisfying(SQLException.class, failure -> assertThat(
                        failure.getSQLState())
                .isEqualTo(sqlState));
    }

    private static Connection connect(final int port, final String loginTimeoutS) {
        return await().ignoreExceptions().until(source(port, loginTimeoutS)::getConnection, Objects::nonNull);
    }

    private static DataSource source(final int port, final String loginTimeoutS) {
        final Properties properties = new Properties();
        properties.setProperty("user", TestPostgres.USER);
        properties.setProperty("loginTimeout", loginTimeoutS);
        return new PostgresServers("jdbc:postgresql://127.0.0.1:" + port + "/postgres", properties, WATCH_INTERVAL);
    }
}
