package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.SetPrincipalDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The commands that set up an exchange for the benchmarks' flows. */
public final class Opening {
    static final long START_NS = 1_800_000_000_000_000_000L;
    static final int QUOTE = 1;
    static final int FIRST_BASE = 2;
    static final long FIRST_ACCOUNT = 1_000;
    static final long TICK = 1_000_000;
    static final long LOT = 1_000_000;
    private static final long SETUP_STEP_NS = 10_000;
    private static final long SETUP_VALID_NS = 1_000_000;
    private static final long SUPPLY = 1L << 62;
    private static final int INSTRUMENTS_PER_ACCOUNT = 2;
    private static final int BUFFER_LENGTH = 512;
    private static final int NO_ACCOUNT = -1;

    /** A seed is a position in one sequence. Near a flow's seed, the flow would reuse ids that are still remembered. */
    private static final long REQUEST_ID_SEED = Long.MIN_VALUE;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final CommandEncoders encoders = new CommandEncoders(REQUEST_ID_SEED);
    private final Sink sink;
    private long now = START_NS;

    private Opening(final Sink sink) {
        this.sink = sink;
    }

    /** Passes the commands to a sink: first all of the operator's, and then the gateway's. */
    static void generate(final Shape shape, final int encoding, final Sink sink) {
        new Opening(sink).open(shape, encoding);
    }

    /** Returns the commands for a remote exchange that is to play an {@link OrderCycle}, with the keys inserted. */
    public static List<Command> commands(final int encoding, final byte[] operatorKey, final byte[] gatewayKey) {
        final List<Command> commands = new ArrayList<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        generate(Shape.SMALL, encoding, (timeNs, key, command, length) -> {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, command, 0, length);
            final int templateId = header.wrap(copy, 0).templateId();
            if (templateId == GenesisDecoder.TEMPLATE_ID) {
                copy.putBytes(
                        MessageHeaderDecoder.ENCODED_LENGTH + GenesisDecoder.operatorKeyEncodingOffset(), operatorKey);
            } else if (templateId == SetPrincipalDecoder.TEMPLATE_ID) {
                copy.putBytes(
                        MessageHeaderDecoder.ENCODED_LENGTH + SetPrincipalDecoder.publicKeyEncodingOffset(),
                        gatewayKey);
            }
            commands.add(new Command(key.equals(CommandEncoders.OPERATOR), copy));
        });
        return commands;
    }

    private void open(final Shape shape, final int encoding) {
        operate(encoders.genesis(clear(), validUntil()));
        operate(encoders.gateway(clear(), validUntil()));
        operate(encoders.asset(clear(), validUntil(), QUOTE));
        for (int i = 0; i < shape.instruments(); i++) {
            operate(encoders.asset(clear(), validUntil(), FIRST_BASE + i));
            operate(encoders.instrument(clear(), validUntil(), 1 + i, FIRST_BASE + i, QUOTE, TICK, LOT));
        }
        final int traded = Math.min(INSTRUMENTS_PER_ACCOUNT, shape.instruments());
        final long holders = Math.max(1L, (long) shape.accounts() * traded / shape.instruments());
        for (int i = 0; i < shape.accounts(); i++) {
            final long account = FIRST_ACCOUNT + i;
            operate(encoders.account(clear(), validUntil(), account));
            operate(encoders.credit(clear(), validUntil(), account, QUOTE, SUPPLY / shape.accounts()));
            for (int which = 0; which < traded; which++) {
                final int asset = FIRST_BASE + instrumentOf(shape, i, which);
                operate(encoders.credit(clear(), validUntil(), account, asset, SUPPLY / (2 * holders)));
            }
        }
        // Under the newer versions, every node would check a signature for each of the commands above.
        operate(encoders.encodingVersion(clear(), validUntil(), encoding));
        tradeOnce(shape, traded);
    }

    /** Every account trades once in each of its instruments, so that it has a position there. */
    private void tradeOnce(final Shape shape, final int traded) {
        final int[] waiting = new int[shape.instruments()];
        final int[] first = new int[shape.instruments()];
        Arrays.fill(waiting, NO_ACCOUNT);
        Arrays.fill(first, NO_ACCOUNT);
        for (int i = 0; i < shape.accounts(); i++) {
            for (int which = 0; which < traded; which++) {
                final int instrument = instrumentOf(shape, i, which);
                if (first[instrument] == NO_ACCOUNT) {
                    first[instrument] = i;
                }
                if (waiting[instrument] == NO_ACCOUNT || waiting[instrument] == i) {
                    waiting[instrument] = i;
                } else {
                    trade(shape, instrument, waiting[instrument], i);
                    waiting[instrument] = NO_ACCOUNT;
                }
            }
        }
        for (int instrument = 0; instrument < waiting.length; instrument++) {
            if (waiting[instrument] != NO_ACCOUNT && waiting[instrument] != first[instrument]) {
                trade(shape, instrument, waiting[instrument], first[instrument]);
            }
        }
    }

    private void trade(final Shape shape, final int instrument, final int seller, final int buyer) {
        for (int i = 0; i < 2; i++) {
            final int length = encoders.newOrder(
                    clear(),
                    0,
                    FIRST_ACCOUNT + (i == 0 ? seller : buyer),
                    validUntil(),
                    1 + instrument,
                    i == 0 ? Side.SELL : Side.BUY,
                    i == 0 ? TimeInForce.GTC : TimeInForce.IOC,
                    shape.priceInTheMiddle() * TICK,
                    LOT,
                    0);
            command(CommandEncoders.GATEWAY, length);
        }
    }

    /**
     * Returns the zero-based index of an account's first or second instrument. Accounts are spread evenly over the
     * instruments.
     */
    static int instrumentOf(final Shape shape, final int account, final int which) {
        return (int) ((account + which * (1 + (long) account / shape.instruments() * 7L)) % shape.instruments());
    }

    private UnsafeBuffer clear() {
        buffer.setMemory(0, BUFFER_LENGTH, (byte) 0);
        return buffer;
    }

    private long validUntil() {
        return now + SETUP_STEP_NS + SETUP_VALID_NS;
    }

    private void operate(final int length) {
        command(CommandEncoders.OPERATOR, length);
    }

    private void command(final PrincipalKey key, final int length) {
        now += SETUP_STEP_NS;
        sink.onCommand(now, key, buffer, length);
    }

    interface Sink {
        /** The command starts at offset 0 and is valid only during the call. */
        void onCommand(long timeNs, PrincipalKey key, DirectBuffer buffer, int length);
    }

    /**
     * A command that fills its buffer.
     *
     * @param isFromOperator true if the operator sends it, false if the gateway does.
     */
    public record Command(boolean isFromOperator, UnsafeBuffer buffer) {}
}
