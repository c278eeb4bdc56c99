package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests failover between PostgreSQL servers when the first host silently drops connection attempts. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class PostgresAccessTest {
    /** Long enough for a pool that reconnects in the background to reach its maximum back-off. */
    private static final long OUTAGE_MS = 3_000;

    private final TestPostgres postgres = TestPostgres.shared();
    private final List<Socket> waiting = new CopyOnWriteArrayList<>();
    private ServerSocket dead;

    /** Fills the accept backlog, so that the kernel silently drops further connection attempts. */
    @BeforeEach
    void fillQueue() throws IOException {
        dead = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        boolean isFull = false;
        while (!isFull) {
            final Socket socket = new Socket();
            waiting.add(socket);
            try {
                socket.connect(new InetSocketAddress(dead.getInetAddress(), dead.getLocalPort()), 100);
            } catch (final SocketTimeoutException ex) {
                isFull = true;
            }
        }
    }

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(waiting);
        CloseHelper.quietClose(dead);
    }

    @Test
    void shouldReachTheNextServerWhenTheFirstOneIsDead() throws SQLException {
        try (Connection connection =
                PostgresAccess.direct(context(postgres.port())).getConnection()) {
            assertThat(connection.isValid(5)).isTrue();
        }
    }

    @Test
    void shouldReportTheErrorOfEachServer() {
        assertThatThrownBy(() -> PostgresAccess.direct(context(1)).getConnection())
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(":" + dead.getLocalPort() + ": ")
                .hasMessageContaining("127.0.0.1:1: Connection to 127.0.0.1:1 refused");
    }

    @Test
    void shouldLendAConnectionAsSoonAsTheServerIsBack() throws Exception {
        final InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.basePort(1));
        final LedgerContext ctx = LedgerContexts.of(postgres, "postgres");
        ctx.postgres.host = "127.0.0.1:" + address.getPort();
        try (HikariDataSource pool = PostgresAccess.pool(ctx);
                ServerSocket back = new ServerSocket()) {
            assertThatThrownBy(pool::getConnection).isInstanceOf(SQLException.class);
            Thread.sleep(OUTAGE_MS);
            back.bind(address);
            final Thread server = new Thread(() -> forward(back));
            server.setDaemon(true);
            server.start();
            // The first request must succeed. A pool that is backing off would let it time out.
            try (Connection connection = pool.getConnection()) {
                assertThat(connection.isValid(5)).isTrue();
            }
        }
    }

    /** Forwards connections to the real server. */
    private void forward(final ServerSocket from) {
        try {
            while (true) {
                final Socket client = from.accept();
                final Socket server = new Socket(InetAddress.getLoopbackAddress(), postgres.port());
                waiting.addAll(List.of(client, server));
                copy(client, server);
                copy(server, client);
            }
        } catch (final IOException ex) {
            // The test has ended.
        }
    }

    private static void copy(final Socket from, final Socket to) {
        final Thread thread = new Thread(() -> {
            try {
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (final IOException ex) {
                // The test has ended.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private LedgerContext context(final int secondPort) {
        final LedgerContext ctx = LedgerContexts.of(postgres, "postgres");
        ctx.postgres.host = "127.0.0.1:" + dead.getLocalPort() + ",127.0.0.1:" + secondPort;
        return ctx;
    }
}
