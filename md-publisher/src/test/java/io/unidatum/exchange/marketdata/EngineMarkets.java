package io.unidatum.exchange.marketdata;

import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.OPERATOR;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.protocol.Decimal8.ONE;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Trades in three markets on the real state machine, and returns the journal frames of each command. The expected books
 * come from the machine's orders, and the expected trades from a {@link JournalOracle}, so neither uses the publisher's
 * code.
 */
final class EngineMarkets {
    /** The symbols of the instruments, whose ids start at 1. */
    static final String[] SYMBOLS = {"DEC/USD", "BTC/USD", "ETH/USD"};

    static final long TICK = ONE / 100;

    private static final int USD = SYMBOLS.length + 1;
    private static final long BUYER = 1_001;
    private static final long SELLER = 1_002;
    private static final long AMPLE = 100_000_000 * ONE;

    /** An order that has rested, and may have traded since. */
    private record Placed(long account, long orderId) {}

    private final List<JournalFrame> written = new ArrayList<>();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(JournalFrame.copyingTo(written::add));
    private final Commands commands = new Commands();
    private final JournalOracle oracle = new JournalOracle(List.of());
    private final List<Placed> placed = new ArrayList<>();
    private long nowNs = 1_790_000_000 * SECOND;

    /** Null after a command, until the books are needed. */
    private DisplayedBooks books;

    /** Feeds a loader the state image that a snapshot taken now would give. */
    static void image(final ExchangeStateMachine machine, final ImageLoader loader) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        machine.takeSnapshot((buffer, offset, length) -> loader.onSnapshotMessage(
                header.wrap(buffer, offset).templateId(),
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                header.blockLength(),
                header.version()));
    }

    ExchangeStateMachine machine() {
        return machine;
    }

    DisplayedBooks.Book book(final int instrument) {
        if (books == null) {
            books = DisplayedBooks.of(machine);
        }
        return books.book(instrument);
    }

    /** Returns all trades of an instrument, oldest first. */
    List<LastTrade> trades(final int instrument) {
        return oracle.trades(instrument);
    }

    /** Creates the instruments, and one account for each side so that no order meets one of its own. */
    List<JournalFrame> genesis() {
        operate(0, c -> c.genesis(OPERATOR, "test", 0, 0));
        operate(0, c -> c.setPrincipal(GATEWAY, Role.GATEWAY, true));
        operate(0, c -> c.createAsset(USD, "USD"));
        for (final long account : List.of(BUYER, SELLER)) {
            operate(account, c -> c.createAccount(0));
            operate(account, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 0, "no limits"));
        }
        operate(BUYER, c -> c.adjust(USD, AMPLE, "funds"));
        for (int i = 1; i <= SYMBOLS.length; i++) {
            final int id = i;
            operate(0, c -> c.createAsset(id, SYMBOLS[id - 1].split("/")[0]));
            operate(0, c -> c.createInstrument(id, SYMBOLS[id - 1], id, USD, TICK, ONE, AMPLE, 50_000));
            operate(SELLER, c -> c.adjust(id, AMPLE, "funds"));
        }
        return takeFrames();
    }

    /** Places one limit order. */
    List<JournalFrame> order(
            final int instrument, final Side side, final long price, final long quantity, final boolean immediate) {
        accept(place(instrument, side, price, quantity, immediate));
        return takeFrames();
    }

    /** Sends random commands until one has an effect. */
    List<JournalFrame> randomCommand(final Random random) {
        nowNs += random.nextInt(2_000_000_000);
        while (written.isEmpty()) {
            attempt(random);
        }
        return takeFrames();
    }

    private void attempt(final Random random) {
        final int kind = random.nextInt(100);
        final int instrument = 1 + random.nextInt(SYMBOLS.length);
        final long price = (100 + random.nextInt(20)) * TICK;
        final long quantity = (1 + random.nextInt(50)) * ONE;
        if (kind >= 98) {
            final InstrumentStatus status = book(instrument).status() == InstrumentStatus.OPEN
                    ? InstrumentStatus.HALTED
                    : InstrumentStatus.OPEN;
            operate(0, c -> c.setInstrumentStatus(instrument, status, "test"));
        } else if (kind < 55 || placed.isEmpty()) {
            place(instrument, random.nextBoolean() ? Side.BUY : Side.SELL, price, quantity, random.nextInt(5) == 0);
        } else if (kind < 75) {
            change(random, (c, id) -> c.cancel(id, ""));
        } else {
            // A price of 0 stays as it is, and the order then keeps its priority if it shrinks.
            final long newPrice = random.nextBoolean() ? price : 0;
            change(random, (c, id) -> c.amend(id, "", newPrice, quantity));
        }
    }

    private Response place(
            final int instrument, final Side side, final long price, final long quantity, final boolean immediate) {
        final long account = side == Side.BUY ? BUYER : SELLER;
        final TimeInForce duration = immediate ? TimeInForce.IOC : TimeInForce.GTC;
        final Response response = send(
                GATEWAY, account, c -> c.newOrder(instrument, side, OrderType.LIMIT, duration, price, quantity, ""));
        if (response.leavesQuantity() > 0) {
            placed.add(new Placed(account, response.orderId()));
        }
        return response;
    }

    /** Sends a command for a random open order, and forgets the closed orders that it draws first. */
    private void change(final Random random, final BiFunction<Commands, Long, byte[]> command) {
        while (!placed.isEmpty()) {
            final int index = random.nextInt(placed.size());
            final Placed order = placed.get(index);
            final Response response = send(GATEWAY, order.account, c -> command.apply(c, order.orderId));
            if (response.reason() != RejectReason.UNKNOWN_ORDER) {
                return;
            }
            placed.remove(index);
        }
    }

    private void operate(final long account, final Function<Commands, byte[]> command) {
        accept(send(OPERATOR, account, command));
    }

    private Response send(final PrincipalKey key, final long account, final Function<Commands, byte[]> command) {
        commands.requestId++;
        commands.account = account;
        commands.validUntil = nowNs + SECOND;
        final byte[] message = command.apply(commands);
        machine.onCommand(nowNs, key, new UnsafeBuffer(message), 0, message.length);
        books = null;
        return Response.decode(machine.response());
    }

    private List<JournalFrame> takeFrames() {
        final List<JournalFrame> frames = List.copyOf(written);
        written.clear();
        frames.forEach(frame -> oracle.apply(new UnsafeBuffer(frame.bytes())));
        return frames;
    }
}
