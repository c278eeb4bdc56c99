package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.OrderQueryEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.agrona.DirectBuffer;

/**
 * A session with the exchange over the binary port. Thread safe.
 *
 * <p>Commands may be submitted at any time. When the connection is lost, the client tries its gateways in turn, logs on
 * again, and resumes its logical connection and private event stream. It then resends the in-flight commands in their
 * original order and with the same request ids or {@linkplain BinaryClientContext#numberCommands(boolean) numbers},
 * which the exchange uses to detect duplicates. A disconnect alone therefore does not leave a command in doubt before
 * its deadline. An order is never executed after a later command that would have cancelled or replaced it, such as a
 * mass cancel: it fails without effect instead.
 *
 * <p>If the gateway says that it has lost the cluster, the client moves to one that has not. If another client takes
 * over the logical connection, this one closes itself.
 */
public final class BinaryClient implements AutoCloseable {
    /** Maximum command length in bytes, including the SBE header. */
    public static final int MAX_COMMAND_LENGTH = CommandRules.MAX_LENGTH;

    /** Maximum number of commands in a batch. */
    public static final int MAX_BATCH_COMMANDS = CommandRules.MAX_BATCH_COMMANDS;

    private static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);
    private static final long LOGOUT_TIMEOUT_S = 5;
    private static final int MIN_COMMAND_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private final SessionLoop loop;

    private BinaryClient(final BinaryClientContext ctx) {
        loop = new SessionLoop(ctx);
    }

    /**
     * Starts a client, which logs on in the background. See {@link #awaitLoggedOn} and {@link #status}.
     *
     * @param ctx the configuration.
     * @return the running client.
     * @throws IllegalArgumentException if a setting is invalid.
     */
    public static BinaryClient launch(final BinaryClientContext ctx) {
        final BinaryClient client = new BinaryClient(ctx.conclude());
        client.loop.start();
        return client;
    }

    /**
     * Starts a client for one gateway with an API key, without private events.
     *
     * @param host the gateway's host name or address.
     * @param port the gateway's binary port.
     * @param tls the TLS context, or null for plain TCP.
     * @param apiKeyId the API key's id.
     * @param secret the API key's 32-byte secret.
     * @return the running client.
     */
    public static BinaryClient connect(
            final String host, final int port, final SSLContext tls, final long apiKeyId, final byte[] secret) {
        return launch(new BinaryClientContext()
                .gateways(List.of(new GatewayAddress(host, port)))
                .tls(tls)
                .apiKey(apiKeyId, secret));
    }

    /**
     * Waits until the client is logged on.
     *
     * @param timeout the maximum time to wait.
     * @param unit of the timeout.
     * @return false if the client is still not logged on.
     * @throws InterruptedException if interrupted.
     */
    public boolean awaitLoggedOn(final long timeout, final TimeUnit unit) throws InterruptedException {
        return loop.awaitLoggedOn(unit.toNanos(timeout));
    }

    /**
     * Submits a copy of a command. While logged on, this writes to the socket and may block if the send buffer is full.
     * The caller must set a fresh, random request id. The client and gateway overwrite account, actor, connection and
     * validUntil.
     *
     * @param command a NewOrder, NewOrderList, NewOco, CancelOrder, AmendOrder, MassCancel, MassQuote, KillSwitch,
     *     SetDeadManTimer or SetMakerProtection message.
     * @param offset of the SBE message header.
     * @param length in bytes, at most {@link #MAX_COMMAND_LENGTH}.
     * @param timeoutNs capped at 25 s; the exchange does not execute the command after this timeout. The exception is a
     *     cancel, mass cancel, empty quote or kill switch that was sent in time and is delayed on its way. One that
     *     could not be sent in time fails with {@link BinaryFailure#NO_EFFECT}, and the caller must submit a new one.
     * @param listener called exactly once if this returns true.
     * @return false if the window is full or the client is closed; nothing is sent and the listener is not called. A
     *     command that {@linkplain RiskReduction reduces risk} passes a full window, up to twice the gateway's window.
     * @throws IllegalArgumentException if the length is invalid or the request id is already in flight.
     */
    public boolean submit(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long timeoutNs,
            final BinaryOutcomeListener listener) {
        if (length < MIN_COMMAND_LENGTH || length > MAX_COMMAND_LENGTH) {
            throw new IllegalArgumentException("invalid command length: " + length + " bytes");
        }
        return loop.requests().submit(List.of(flight(command, offset, length, timeoutNs, listener)));
    }

    /**
     * Submits the last command that an encoder has encoded, as {@link #submit(DirectBuffer, int, int, long,
     * BinaryOutcomeListener)} does.
     */
    public boolean submit(final CommandEncoder command, final long timeoutNs, final BinaryOutcomeListener listener) {
        return submit(command.buffer(), command.offset(), command.length(), timeoutNs, listener);
    }

    /**
     * Submits several commands in one message. Each has its own request id, outcome and listener, as if the commands
     * had been submitted consecutively.
     *
     * @param commands contiguous NewOrder, CancelOrder, AmendOrder, NewOco and MassQuote messages, each with its SBE
     *     header.
     * @param offset of the first message.
     * @param length the total length in bytes, at most {@link CommandRules#MAX_BATCH_LENGTH}.
     * @param timeoutNs as for a single command.
     * @param listeners one per command, at most {@link #MAX_BATCH_COMMANDS}; the same listener may be repeated.
     * @return false if the batch does not fit in the window or the client is closed; nothing is sent and no listener is
     *     called.
     * @throws IllegalArgumentException if the numbers of commands and listeners differ, or as for a single command.
     */
    public boolean submitBatch(
            final DirectBuffer commands,
            final int offset,
            final int length,
            final long timeoutNs,
            final BinaryOutcomeListener... listeners) {
        if (length > CommandRules.MAX_BATCH_LENGTH) {
            throw new IllegalArgumentException("the batch is longer than " + CommandRules.MAX_BATCH_LENGTH + " bytes");
        }
        final List<InFlightCommand> flights = new ArrayList<>(listeners.length);
        int position = offset;
        while (position < offset + length) {
            final int commandLength = SessionFrames.innerLength(commands, position, offset + length);
            if (flights.size() == listeners.length) {
                throw new IllegalArgumentException("more commands than " + listeners.length + " listeners");
            }
            flights.add(flight(commands, position, commandLength, timeoutNs, listeners[flights.size()]));
            position += commandLength;
        }
        if (flights.isEmpty() || flights.size() != listeners.length || flights.size() > MAX_BATCH_COMMANDS) {
            throw new IllegalArgumentException(flights.size() + " commands, " + listeners.length + " listeners");
        }
        return loop.requests().submit(flights);
    }

    /**
     * Looks up an order, open or closed. Like every query of orders or balances, it reflects each command that had an
     * outcome before it. A query is sent again after a reconnect.
     *
     * @param orderId the exchange's id of the order.
     * @param timeoutNs capped at 25 s.
     * @param listener gets the result if this returns true.
     * @return false if seven queries are in flight or the client is closed.
     * @throws IllegalArgumentException if the id is 0.
     */
    public boolean queryOrder(final long orderId, final long timeoutNs, final BinaryQueryListener listener) {
        if (orderId == 0) {
            throw new IllegalArgumentException("the order id is 0");
        }
        return query(key -> SessionFrames.orderQuery(key, orderId, ""), timeoutNs, listener);
    }

    /** Looks up the newest order with a client order id. See {@link #queryOrder(long, long, BinaryQueryListener)}. */
    public boolean queryOrder(final String clientOrderId, final long timeoutNs, final BinaryQueryListener listener) {
        if (clientOrderId.isEmpty() || clientOrderId.length() > OrderQueryEncoder.clientOrderIdLength()) {
            throw new IllegalArgumentException("the client order id is empty or too long: " + clientOrderId);
        }
        return query(key -> SessionFrames.orderQuery(key, 0, clientOrderId), timeoutNs, listener);
    }

    /** Lists the open orders. See {@link #queryOrder(long, long, BinaryQueryListener)}. */
    public boolean queryOpenOrders(final long timeoutNs, final BinaryQueryListener listener) {
        return query(key -> SessionFrames.orderQuery(key, 0, ""), timeoutNs, listener);
    }

    /** Lists the balances. See {@link #queryOrder(long, long, BinaryQueryListener)}. */
    public boolean queryBalances(final long timeoutNs, final BinaryQueryListener listener) {
        return query(SessionFrames::balanceQuery, timeoutNs, listener);
    }

    /**
     * Lists the assets and then the markets, once. See {@link #queryOrder(long, long, BinaryQueryListener)}, and {@link
     * BinaryClientContext#followReferenceData(boolean)} for their changes.
     */
    public boolean queryReferenceData(final long timeoutNs, final BinaryQueryListener listener) {
        return query(key -> SessionFrames.referenceDataQuery(key, false), timeoutNs, listener);
    }

    /** Cluster time in ns since the epoch, estimated from the last heartbeat; local time before the first logon. */
    public long clusterTimeNs() {
        return loop.clusterTimeNs();
    }

    /** Returns the current session status. */
    public BinaryClientStatus status() {
        return loop.status();
    }

    /** Whether new commands are {@linkplain BinaryClientContext#numberCommands(boolean) numbered} at the moment. */
    public boolean isNumbering() {
        return loop.requests().isNumbering();
    }

    /**
     * Logs out, which cancels the orders of the logical connection, and closes the client. In-flight requests fail. If
     * the client is disconnected, it logs on again in order to log out. Without cancel-on-disconnect, a logout cancels
     * nothing.
     *
     * @param timeout the maximum time to wait for the exchange's confirmation. A listener cannot wait for it.
     * @param unit of the timeout.
     * @return true if the exchange has confirmed that the orders are cancelled, or if there is no logical connection.
     *     Otherwise they may stay open until the grace period ends, or belong to the client that superseded this one.
     */
    public boolean logOut(final long timeout, final TimeUnit unit) {
        return loop.logOut(unit.toNanos(timeout));
    }

    /**
     * Logs out as {@link #logOut} does, and waits up to 5 s. It does nothing if the client is closed already.
     *
     * <p>In a listener it neither waits nor throws. The logout goes on in the background, and events may arrive until
     * it ends. If it is not confirmed, a warning is written to the {@link System.Logger}.
     *
     * @throws IllegalStateException if the client has a logical connection, and the exchange has not confirmed that its
     *     orders are cancelled. The client is closed nevertheless.
     */
    @Override
    public void close() {
        if (loop.isClosed()) {
            return;
        }
        if (loop.mustLogOutInBackground()) {
            loop.logOutInBackground(TimeUnit.SECONDS.toNanos(LOGOUT_TIMEOUT_S), this::warnOfUnconfirmedLogout);
        } else if (!logOut(LOGOUT_TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException(unconfirmedLogout());
        }
    }

    private void warnOfUnconfirmedLogout() {
        System.getLogger(BinaryClient.class.getName()).log(System.Logger.Level.WARNING, unconfirmedLogout());
    }

    private String unconfirmedLogout() {
        final BinaryClientStatus status = status();
        return "the logout was not confirmed, so the orders of connection " + status.connectionId()
                + " may stay open until its grace period ends: " + status.problem();
    }

    /**
     * Closes without logging out, as if the process had died. The logical connection's orders stay open for the grace
     * period, during which another client can resume it. In-flight commands fail.
     */
    public void abandon() {
        loop.stop();
    }

    private boolean query(
            final Function<InFlightCommand.Key, byte[]> encoding,
            final long timeoutNs,
            final BinaryQueryListener listener) {
        final InFlightCommand.Key key = InFlightCommand.Key.random();
        final long deadlineNs = System.nanoTime() + capped(timeoutNs);
        return loop.requests().submit(new Queries.Query(key, encoding.apply(key), deadlineNs, listener));
    }

    private static long capped(final long timeoutNs) {
        return Math.max(0, Math.min(timeoutNs, MAX_TIMEOUT_NS));
    }

    private InFlightCommand flight(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long timeoutNs,
            final BinaryOutcomeListener listener) {
        final long timeout = capped(timeoutNs);
        return new InFlightCommand(
                command, offset, length, loop.clusterTimeNs() + timeout, System.nanoTime() + timeout, listener);
    }
}
