package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ProxyHeader;
import io.unidatum.exchange.gateway.protocol.socket.Sockets;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.Message;

/**
 * A client's socket, from its first byte until it is closed.
 *
 * <pre>
 * AwaitingLogon -&gt; LoggingOn -&gt; LoggedOn -&gt; Closing -&gt; Closed
 * </pre>
 *
 * <p>Whatever its cause, a connection ends through {@link #end}. Before {@code LoggedOn} it has no session, so it goes
 * straight to {@code Closed}. Confined to the port's event loop, except for {@link #isLoggingOn}.
 */
final class FixConnection {
    private static final Logger LOGGER = LoggerFactory.getLogger(FixConnection.class);

    private final FixVerticle port;
    private final NetSocket socket;
    private final ProxyHeader proxyHeader;
    private final Inbox inbox;
    private final Outbox outbox;
    private final long connectedNs = System.nanoTime();
    private volatile State state = new AwaitingLogon();

    FixConnection(final FixVerticle port, final NetSocket socket, final boolean isProxied) {
        this.port = port;
        this.socket = socket;
        this.proxyHeader = new ProxyHeader(isProxied);
        this.inbox = new Inbox(socket);
        this.outbox = new Outbox(socket);
        // The inbox resumes reading by itself, as soon as it has room.
        channel().readToEnd(() -> {});
    }

    ClientChannel channel() {
        return ClientChannel.of(socket);
    }

    String address() {
        return proxyHeader.clientOf(socket);
    }

    Inbox inbox() {
        return inbox;
    }

    Outbox outbox() {
        return outbox;
    }

    boolean isAwaitingLogon() {
        return state instanceof AwaitingLogon;
    }

    /** Whether the client still waits for the response to its Logon. May be called from any thread. */
    boolean isLoggingOn() {
        return state instanceof LoggingOn;
    }

    /** Returns the key of the session that this connection has, or is about to have. */
    Optional<SessionState.Key> key() {
        return state instanceof LoggingOn waiting
                ? Optional.of(waiting.logon.key())
                : session().map(FixSession::key);
    }

    Optional<FixSession> session() {
        return state instanceof LoggedOn loggedOn ? Optional.of(loggedOn.session) : Optional.empty();
    }

    void onBytes(final Buffer bytes) {
        final Buffer payload = proxyHeader.payload(bytes);
        if (state instanceof Closed || payload.length() == 0) {
            return;
        }
        if (inbox.add(payload)) {
            state.onInput();
        } else {
            LOGGER.info("event=fix_garbage address={}", address());
            end(null);
        }
    }

    void onTick() {
        state.onTick();
    }

    /** Called when either side has closed the socket. */
    void onDisconnected() {
        state.onDisconnected();
    }

    /** Called when the Logon has passed every check that needs no database. */
    void onAuthenticated(final Logon logon) {
        state = new LoggingOn(logon);
    }

    /** Called when the stored session belongs to this connection. */
    void onLoggedOn(final FixSession session) {
        state = new LoggedOn(session);
        Sockets.readInTurns(socket);
    }

    /** Ends the connection in response to a first message that is an invalid Logon. */
    void refuse(final Message logon, final String reason) {
        addLogout(logon, reason);
        end(null);
    }

    /** Logs the client out in the regular way if it has a session, and otherwise ends the connection. */
    void leave(final String reason) {
        session().ifPresentOrElse(session -> session.leave(reason), () -> end(reason));
    }

    /** Ends the connection. A non-null reason is sent in a Logout that consumes no sequence number. */
    void end(final String reason) {
        state.end(reason);
    }

    /** Replaces unprintable characters to prevent log injection, since a reason may contain client input. */
    static String printable(final String reason) {
        return reason.replaceAll("[^ -~]", "?");
    }

    private void explain(final Logon logon, final String reason) {
        if (reason != null) {
            addLogout(logon.message(), reason);
            port.logons().onUnsequencedLogout(logon.key());
        }
    }

    private void addLogout(final Message logon, final String reason) {
        LOGGER.info(
                "event=fix_ended session={} address={} reason=\"{}\"",
                key().orElse(null),
                address(),
                printable(reason));
        outbox.add(UnsequencedLogout.text(logon, reason), null);
    }

    private void endIfLogonIsOverdue() {
        if (System.nanoTime() - connectedNs > FixVerticle.LOGON_NS) {
            end(null);
        }
    }

    private void close() {
        state = new Closed();
        inbox.clear();
        outbox.close();
        outbox.release();
        port.onClosed(this, socket);
    }

    /** Handles a connection's events in one state. By default, a disconnect ends it and the others are ignored. */
    private sealed interface State {
        default void onInput() {}

        default void onTick() {}

        default void onDisconnected() {
            end(null);
        }

        default void end(final String reason) {}
    }

    /** No complete message has arrived. A Logout cannot be addressed yet. */
    private final class AwaitingLogon implements State {
        @Override
        public void onInput() {
            if (!inbox.isEmpty()) {
                port.logons().onFirst(FixConnection.this, inbox.remove().text());
            }
        }

        @Override
        public void onTick() {
            endIfLogonIsOverdue();
        }

        @Override
        public void end(final String reason) {
            close();
        }
    }

    /** The Logon is being checked against the stored session. Further input waits in the inbox. */
    private final class LoggingOn implements State {
        private final Logon logon;

        LoggingOn(final Logon logon) {
            this.logon = logon;
        }

        @Override
        public void onTick() {
            endIfLogonIsOverdue();
        }

        @Override
        public void end(final String reason) {
            explain(logon, reason);
            close();
        }
    }

    /** The session handles the input. */
    private final class LoggedOn implements State {
        private final FixSession session;

        LoggedOn(final FixSession session) {
            this.session = session;
        }

        @Override
        public void onInput() {
            session.input().drain();
        }

        @Override
        public void onTick() {
            session.onTick();
        }

        @Override
        public void onDisconnected() {
            session.input().onDisconnected();
        }

        @Override
        public void end(final String reason) {
            explain(session.validLogon(), reason);
            final Closing closing = new Closing(session);
            state = closing;
            session.stop();
            outbox.release();
            // The event loop may be in the middle of a message, which the cancels behind it must not overtake.
            port.execute(closing::closeWhenQuiet);
        }
    }

    /**
     * The session has ended, but the socket may still hold input, above all after a pause of this process. The cancels
     * in it are executed, and all else is discarded.
     */
    private final class Closing implements State {
        private final FixSession session;
        private final long startNs = System.nanoTime();
        private boolean isQuiet;

        Closing(final FixSession session) {
            this.session = session;
        }

        @Override
        public void onInput() {
            isQuiet = false;
            session.input().executeCancels();
        }

        void closeWhenQuiet() {
            session.input().executeCancels();
            isQuiet = true;
            port.afterNextRead(() -> {
                if (isQuiet || System.nanoTime() - startNs > FixVerticle.LINGER_NS) {
                    port.service().onClosed(session);
                    close();
                } else {
                    closeWhenQuiet();
                }
            });
        }
    }

    /** The last messages are being stored and written, after which the socket is closed. */
    private record Closed() implements State {}
}
