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
 * <p>Commands may be submitted at any time. When the connection is lost, the client tries its gateways in turn, logs on
 * again, and resumes its logical connection and private event stream. It then resends the in-flight commands in their
 * original order and with the same request ids or {@linkplain BinaryClientContext#numberCommands(boolean) numbers},
 * which the exchange uses to detect duplicates. A disconnect alone therefore does not leave a command in doubt before
 * its deadline.
 */
public final class BinaryClient implements AutoCloseable {
    /** Maximum command length in bytes, including the SBE header. */
    public static final int MAX_COMMAND_LENGTH = CommandRules.MAX_LENGTH;

    /** Maximum number of commands in a batch. */
    public static final int MAX_BATCH_COMMANDS = CommandRules.MAX_BATCH_COMMANDS;

    private static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);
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
     * @param timeoutNs capped at 25 s; the exchange does not execute the command after this timeout.
     * @param listener called exactly once if this returns true.
     * @return false if the window is full or the client is closed; nothing is sent and the listener is not called.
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
     * Submits several commands in one message. Each has its own request id, outcome and listener, as if the commands
     * had been submitted consecutively.
     *
     * @param commands contiguous NewOrder, CancelOrder, AmendOrder and NewOco messages, each with its SBE header.
     * @param offset of the first message.
     * @param length the total length in bytes.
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
        return loop.submit(flights);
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
        return loop.isNumbering();
    }

    /** Logs out, which cancels the logical connection's orders, and closes the client. In-flight commands fail. */
    @Override
    public void close() {
        loop.close(true);
    }

    /**
     * Closes without logging out, as if the process had died. The logical connection's orders stay open for the grace
     * period, during which another client can resume it. In-flight commands fail.
     */
    public void abandon() {
        loop.close(false);
    }

    private InFlightCommand flight(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long timeoutNs,
            final BinaryOutcomeListener listener) {
        final long timeout = Math.max(0, Math.min(timeoutNs, MAX_TIMEOUT_NS));
        return new InFlightCommand(
                command, offset, length, loop.clusterTimeNs() + timeout, System.nanoTime() + timeout, listener);
    }
}
