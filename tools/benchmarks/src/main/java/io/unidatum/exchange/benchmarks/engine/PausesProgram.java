package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Entry point of the {@code pauses} benchmark, in its own JVM. It times the longest log entries of a full exchange, in
 * the state machine and in a gateway's read model, whose books are also those of the market data publisher.
 */
public final class PausesProgram {
    private static final int UNSIGNED_VERSION = 3;
    private static final int FIRM_ORDERS = 99_000;
    private static final long STEP_NS = 10_000;
    private static final long VALID_NS = 1_000_000;
    private static final long FUNDS = 1_000_000_000_000L;
    private static final int MARKET = 1;

    private final ExchangeView view = new ExchangeView();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(this::onFrame);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final CommandEncoder encoder = new CommandEncoder(buffer, 0);
    private final CommandEncoders encoders = new CommandEncoders(1);
    private final SplittableRandom random = new SplittableRandom(1);
    private final JournalFrameDecoder frame = new JournalFrameDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FrameEvents events = new FrameEvents();
    private long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    private long viewNs;

    private PausesProgram() {}

    public static void main(final String[] arguments) {
        final int accounts = Settings.ofEnvironment().count("ACCOUNTS", 1_000_000, 1);
        Machine.print();
        new PausesProgram().run(accounts);
    }

    private void run(final int accounts) {
        open(accounts);
        time("state_hash", () -> {
            command(0).recordStateHash();
            send(CommandEncoders.OPERATOR, encoder.length());
        });
        time("switch", () -> switchOn(EncodingVersions.LAST));

        final long firm = Opening.FIRST_ACCOUNT;
        final long expiry = now + TimeUnit.MINUTES.toNanos(1);
        for (int i = 0; i < FIRM_ORDERS; i++) {
            bid(firm, i, expiry);
        }
        now = expiry;
        time("order_at_expiry", () -> bid(firm + 1, 0, 0));
        time("expiry_slice", () -> machine.onTimer(now));
        while (machine.nextDeadline() <= now) {
            machine.onTimer(now);
        }
        for (int i = 0; i < FIRM_ORDERS; i++) {
            bid(firm, i, 0);
        }
        time("firm_mass_cancel", () -> {
            command(firm).massCancel().instrumentId(0).side(Side.NULL_VAL);
            send(CommandEncoders.GATEWAY, encoder.length());
        });
    }

    /** Gives each account a deposit and an open order. */
    private void open(final int accounts) {
        send(CommandEncoders.OPERATOR, encoders.genesis(buffer, now + VALID_NS));
        send(CommandEncoders.OPERATOR, encoders.gateway(buffer, now + VALID_NS));
        send(CommandEncoders.OPERATOR, encoders.asset(buffer, now + VALID_NS, Opening.QUOTE));
        send(CommandEncoders.OPERATOR, encoders.asset(buffer, now + VALID_NS, Opening.FIRST_BASE));
        send(
                CommandEncoders.OPERATOR,
                encoders.instrument(
                        buffer, now + VALID_NS, MARKET, Opening.FIRST_BASE, Opening.QUOTE, Opening.TICK, Opening.LOT));
        switchOn(UNSIGNED_VERSION);
        for (int i = 0; i < accounts; i++) {
            final long account = Opening.FIRST_ACCOUNT + i;
            send(CommandEncoders.OPERATOR, encoders.account(buffer, now + VALID_NS, account));
            command(account)
                    .deposit()
                    .assetId(Opening.QUOTE)
                    .amount(i == 0 ? FIRM_ORDERS * FUNDS : FUNDS)
                    .depositId()
                    .w0(random.nextLong())
                    .w1(random.nextLong())
                    .w2(random.nextLong())
                    .w3(random.nextLong());
            send(CommandEncoders.OPERATOR, encoder.length());
            bid(account, i, 0);
        }
    }

    private void switchOn(final int version) {
        send(CommandEncoders.OPERATOR, encoders.encodingVersion(buffer, now + VALID_NS, version));
    }

    private void bid(final long account, final int index, final long expireTime) {
        command(account)
                .newOrder()
                .instrumentId(MARKET)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(expireTime == 0 ? TimeInForce.GTC : TimeInForce.GTD)
                .expireTime(expireTime)
                .price((10_000 - index % 1_000) * Opening.TICK)
                .quantity(Opening.LOT);
        send(CommandEncoders.GATEWAY, encoder.length());
    }

    private CommandEncoder command(final long account) {
        return encoder.requestId(random.nextLong(), random.nextLong())
                .account(account)
                .validUntil(now + VALID_NS);
    }

    private void send(final PrincipalKey key, final int length) {
        now += STEP_NS;
        machine.onCommand(now, key, buffer, 0, length);
        Responses.requireOpened(machine);
    }

    private void time(final String name, final Runnable entry) {
        System.gc();
        viewNs = 0;
        final long beginNs = System.nanoTime();
        entry.run();
        final long machineNs = System.nanoTime() - beginNs - viewNs;
        Figures.print("pauses." + name + ".machine", TimeUnit.NANOSECONDS.toMillis(machineNs), "ms");
        Figures.print("pauses." + name + ".view", TimeUnit.NANOSECONDS.toMillis(viewNs), "ms");
    }

    private void onFrame(
            final DirectBuffer bytes,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHash,
            final long position) {
        final long beginNs = System.nanoTime();
        events.wrap(frame.wrapAndApplyHeader(bytes, offset, header), offset + length);
        for (long sequence = firstSequence; events.next(); sequence++) {
            view.onEvent(
                    sequence,
                    frame.time(),
                    events.header().templateId(),
                    events.buffer(),
                    events.offset() + MessageHeaderDecoder.ENCODED_LENGTH,
                    events.header().blockLength(),
                    events.header().version());
        }
        if (frame.flags().lastOfCommand()) {
            view.onCommandEnd(firstSequence + count - 1);
        }
        view.onFrameEnd(firstSequence + count - 1, position, chainHash);
        viewNs += System.nanoTime() - beginNs;
    }
}
