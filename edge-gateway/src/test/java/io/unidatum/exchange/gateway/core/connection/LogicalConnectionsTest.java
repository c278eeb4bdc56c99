package io.unidatum.exchange.gateway.core.connection;

import static io.unidatum.exchange.sbe.common.ConnectionState.CLOSED;
import static io.unidatum.exchange.sbe.common.ConnectionState.LOST;
import static io.unidatum.exchange.sbe.common.ConnectionState.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.view.ConnectionDirectory;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SessionIds;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the ownership of a connection across two gateways, whose events each test delivers explicitly. */
class LogicalConnectionsTest {
    private static final long ACCOUNT = 1001;
    private static final long ID = 4711;

    /** An event loop that runs each task at once. */
    private static final Context LOOP = (Context) Proxy.newProxyInstance(
            Context.class.getClassLoader(), new Class<?>[] {Context.class}, (proxy, method, arguments) -> {
                ((Handler<?>) arguments[0]).handle(null);
                return null;
            });

    private final List<ConnectionView> journal = new ArrayList<>();
    private final Gateway one = new Gateway();
    private final Gateway other = new Gateway();
    private long timeS = 1_795_000_000L;
    private int refusals;
    private boolean isFencing;

    @Test
    void shouldLetAClientReconnectAtAnyGateway() {
        final Socket first = one.open(0);
        other.catchUp();

        final Socket second = other.open(first.token());
        one.catchUp();

        assertThat(first.heard).containsExactly("opened", "CONNECTION_SUPERSEDED");
        assertThat(second.heard).containsExactly("opened");
        assertThat(one.open(second.token()).heard).containsExactly("opened");
    }

    @ParameterizedTest
    @EnumSource(names = {"OPEN", "LOST", "CLOSED"})
    void shouldKeepOutAClientThatWasSupersededWhileItWasAway(final ConnectionState successor) {
        final Socket old = one.open(0);
        one.connections.onSocketClosed(old, LOOP);
        other.catchUp();
        final Socket standby = other.open(0);
        if (successor == LOST) {
            other.connections.onSocketClosed(standby, LOOP);
        } else if (successor == CLOSED) {
            other.connections.logOut(standby, LOOP, error -> {});
        }
        one.catchUp();

        assertThat(one.open(old.token()).heard).containsExactly("CONNECTION_SUPERSEDED");
        assertHolder(standby, successor);
    }

    @Test
    void shouldTakeTheConnectionBackFromAClientThatALateGatewayHasLetIn() {
        final Socket old = one.open(0);
        timeS++;
        final Socket standby = other.open(0);
        final Socket reconnected = one.open(old.token());

        other.catchUp();
        other.connections.onTimer(LOOP);
        one.catchUp();

        assertThat(standby.heard).containsExactly("opened");
        assertThat(reconnected.heard).containsExactly("opened", "CONNECTION_SUPERSEDED");
        assertHolder(standby, OPEN);
    }

    @Test
    void shouldNotLetATakeoverThatWaitedInAPausedGatewayDisplaceALaterOne() {
        isFencing = true;
        timeS += 2;
        final Socket live = other.open(0);
        timeS++;

        final Socket stale = one.open(one.connections.tokenOfTakeover(TimeUnit.SECONDS.toNanos(3)));
        one.connections.onSocketClosed(stale, LOOP);
        one.connections.onTimer(LOOP);

        assertThat(stale.heard).containsExactly("CONNECTION_SUPERSEDED");
        assertHolder(live, OPEN);
        timeS += 5;
        assertThat(one.open(one.connections.tokenOfTakeover(TimeUnit.SECONDS.toNanos(3))).heard)
                .containsExactly("opened");
    }

    @Test
    void shouldLetAClientWithoutATokenTakeOverEvenIfItsGatewaysClockIsBehind() {
        final Socket old = one.open(0);
        timeS--;
        final Socket released = other.open(0);

        one.catchUp();
        one.connections.onTimer(LOOP);

        assertThat(old.heard).containsExactly("opened", "CONNECTION_SUPERSEDED");
        assertHolder(released, OPEN);
    }

    @Test
    void shouldLetAClientBackInThatHasMovedThroughAnOlderGateway() {
        final Socket first = one.open(0);
        record(ProtocolLimits.MAX_CONNECTION_ID, OPEN);
        one.catchUp();

        assertThat(one.open(first.token()).heard).containsExactly("opened");
    }

    @Test
    void shouldReportADisplacedSessionAsLostUntilTheClusterAcknowledgesIt() {
        final Socket displaced = one.open(0);
        // The opening fails, and so do the first reports of both sessions' loss.
        refusals = 3;
        final Socket failed = one.open(0);

        one.connections.onTimer(LOOP);
        assertHolder(displaced, OPEN);
        one.connections.onTimer(LOOP);
        one.connections.onTimer(LOOP);

        assertThat(displaced.heard).containsExactly("opened", "CONNECTION_SUPERSEDED");
        assertThat(failed.heard).containsExactly("OVERLOADED");
        assertThat(journal).extracting(ConnectionView::state).containsExactly(OPEN, LOST);
        assertHolder(displaced, LOST);
    }

    private void assertHolder(final Socket socket, final ConnectionState state) {
        assertThat(latest().sessionId()).isEqualTo(socket.connection.sessionId());
        assertThat(latest().state()).isEqualTo(state);
    }

    private ConnectionView latest() {
        return journal.get(journal.size() - 1);
    }

    /** Plays the cluster, in which only the holder can end a connection. */
    private CompletableFuture<Receipt> record(final long sessionId, final ConnectionState state) {
        if (refusals > 0) {
            refusals--;
            return CompletableFuture.failedFuture(ApiError.unavailable("OVERLOADED", "scripted"));
        }
        final boolean isFenced = isFencing
                && !journal.isEmpty()
                && SessionIds.isFencedBy(sessionId, SessionIds.tokenOf(latest().sessionId()));
        if (isFenced || state != OPEN && latest().sessionId() != sessionId) {
            return CompletableFuture.failedFuture(ApiError.badRequest("UNKNOWN_CONNECTION", "scripted"));
        }
        journal.add(new ConnectionView(ACCOUNT, ID, sessionId, 0, 0, state, journal.size() + 1));
        return CompletableFuture.completedFuture(new Receipt(0, RejectReason.NONE, false, 1, journal.size(), 0, 0));
    }

    private final class Gateway {
        private final ConnectionDirectory directory = new ConnectionDirectory();
        private final LogicalConnections connections = new LogicalConnections(
                (origin, sessionId, gracePeriodNs, state) -> record(sessionId, state),
                () -> 1,
                () -> TimeUnit.SECONDS.toNanos(timeS),
                directory,
                new ReopenGate(() -> true, () -> true));
        private int position;

        private Socket open(final long token) {
            final Socket socket = new Socket(connections.create(Caller.ofTestAccount(ACCOUNT), ID, 0, token));
            connections.open(
                    socket,
                    socket.connection,
                    LOOP,
                    (error, resumed) -> socket.heard.add(error == null ? "opened" : error.code()));
            return socket;
        }

        private void catchUp() {
            while (position < journal.size()) {
                final ConnectionView change = journal.get(position++);
                directory.put(change);
                connections.onConnection(change);
            }
        }
    }

    private static final class Socket implements ConnectionHolder {
        private final List<String> heard = new ArrayList<>();
        private final LogicalConnection connection;
        private LogicalConnection held;

        private Socket(final LogicalConnection connection) {
            this.connection = connection;
        }

        private long token() {
            return connection.fencingToken();
        }

        @Override
        public LogicalConnection logical() {
            return held;
        }

        @Override
        public void logical(final LogicalConnection value) {
            held = value;
        }

        @Override
        public void superseded(final ApiError error) {
            heard.add(error.code());
        }
    }
}
