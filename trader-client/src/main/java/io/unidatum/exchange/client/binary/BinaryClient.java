package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.agrona.DirectBuffer;

/**
 * A session with the exchange over the binary port. Thread safe.
 *
 * <p>Commands may be submitted at any time. When the connection is lost the client logs on again, to its gateways in
 * turn, resumes its logical connection and its private events, and sends again, under the same request ids and in their
 * order, the commands that have no outcome: the exchange recognises what it has carried out already. So a command is
 * only ever in doubt once its deadline has passed.
 */
public final class BinaryClient implements AutoCloseable {
    /** Largest command in bytes, SBE header included. */
    public static final int MAX_COMMAND_LENGTH = CommandRules.MAX_LENGTH;

    /** Most commands of one batch. */
    public static final int MAX_BATCH_COMMANDS = CommandRules.MAX_BATCH_COMMANDS;

    private static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);
    private static final int MIN_COMMAND_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private final SessionLoop loop;

    private BinaryClient(final BinaryClientContext ctx) {
        loop = new SessionLoop(ctx);
    }

    /**
     * Starts a client. Returns at once: it logs on in the background, see {@link #awaitLoggedOn} and {@link #status}.
     *
     * @param ctx what to start it with.
     * @return the running client.
     * @throws IllegalArgumentException if a setting is wrong.
     */
    public static BinaryClient launch(final BinaryClientContext ctx) {
        final BinaryClient client = new BinaryClient(ctx.conclude());
        client.loop.start();
        return client;
    }

    /**
     * Starts a client for one gateway with an API key, without private events.
     *
     * @param host of the gateway.
     * @param port of its binary protocol.
     * @param tls null for plain TCP.
     * @param apiKeyId of the API key.
     * @param secret its 32 bytes.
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
     * @param timeout to wait at most.
     * @param unit of it.
     * @return false if it is not.
     * @throws InterruptedException if interrupted.
     */
    public boolean awaitLoggedOn(final long timeout, final TimeUnit unit) throws InterruptedException {
        return loop.awaitLoggedOn(unit.toNanos(timeout));
    }

    /**
     * Submits one command. Copies it. Writes to the socket if it is logged on, which may block for as long as the
     * network takes no bytes. The caller has set the request id, fresh and random; account, actor, connection and
     * validUntil are set by client and gateway, whatever they hold.
     *
     * @param command NewOrder, NewOrderList, NewOco, CancelOrder, AmendOrder, MassCancel, MassQuote, KillSwitch,
     *     SetDeadManTimer or SetMakerProtection, from its SBE message header on.
     * @param offset at which it begins.
     * @param length in bytes, at most {@link #MAX_COMMAND_LENGTH}.
     * @param timeoutNs until it is given up, at most 25 s; the exchange does not carry it out afterwards.
     * @param listener called exactly once if this returns true.
     * @return false if the window is full or the client is closed: nothing is sent, nobody called.
     * @throws IllegalArgumentException if it is no command, or one of its request id has no outcome yet.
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
        return loop.submit(List.of(flight(command, offset, length, timeoutNs, listener)));
    }

    /**
     * Submits the last command that an encoder has encoded, as {@link #submit(DirectBuffer, int, int, long,
     * BinaryOutcomeListener)} does.
     */
    public boolean submit(final CommandEncoder command, final long timeoutNs, final BinaryOutcomeListener listener) {
        return submit(command.buffer(), command.offset(), command.length(), timeoutNs, listener);
    }

    /**
     * Submits commands to be sent in one message. Each has its own request id, outcome and listener, as if it had been
     * submitted by itself, right behind the one before.
     *
     * @param commands NewOrder, CancelOrder, AmendOrder and NewOco messages, each from its SBE message header on, one
     *     directly behind the other.
     * @param offset at which the first begins.
     * @param length of all of them in bytes.
     * @param timeoutNs as for a single command.
     * @param listeners one for each command, at most {@link #MAX_BATCH_COMMANDS}; one may stand in several places.
     * @return false if the window has no room for all of them or the client is closed: nothing is sent, nobody called.
     * @throws IllegalArgumentException if these are not as many commands, or as for a single command.
     */
    public boolean submitBatch(
            final DirectBuffer commands,
            final int offset,
            final int length,
            final long timeoutNs,
            final BinaryOutcomeListener... listeners) {
        final List<Flight> flights = new ArrayList<>(listeners.length);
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
        return loop.submit(flights);
    }

    /** The cluster's time by the last heartbeat, ns since the epoch; this machine's clock before. */
    public long clusterTimeNs() {
        return loop.clusterTimeNs();
    }

    /** What the client knows of its session. */
    public BinaryClientStatus status() {
        return loop.status();
    }

    /** Logs out, which cancels a logical connection's orders, and closes; commands without an outcome fail. */
    @Override
    public void close() {
        loop.close(true);
    }

    /**
     * Closes without logging out, as if the process had died: a logical connection's orders stand until its grace
     * period is over, and another client can resume it. Commands without an outcome fail.
     */
    public void abandon() {
        loop.close(false);
    }

    private Flight flight(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long timeoutNs,
            final BinaryOutcomeListener listener) {
        final long timeout = Math.max(0, Math.min(timeoutNs, MAX_TIMEOUT_NS));
        return new Flight(
                command, offset, length, loop.clusterTimeNs() + timeout, System.nanoTime() + timeout, listener);
    }
}
