package io.unidatum.exchange.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/** A state machine under test, with helpers for sending commands to it. */
public final class EngineFixture {
    public static final PrincipalKey OPERATOR = new PrincipalKey(1, 2, 3, 4);
    public static final PrincipalKey GATEWAY = new PrincipalKey(5, 6, 7, 8);
    public static final PrincipalKey ADAPTER = new PrincipalKey(9, 10, 11, 12);
    public static final PrincipalKey NODE = new PrincipalKey(14, 0, 0, 14);
    public static final int DEC = 1;
    public static final int USD = 2;
    public static final int BTC = 3;
    public static final long DEC_USD = 1;
    public static final long BTC_USD = 2;
    public static final long DEC_BTC = 3;
    static final int MAKER_RATE = 1000;
    static final int TAKER_RATE = 2000;
    public static final long START = 1_700_000_000_000_000_000L;
    public static final long SECOND = 1_000_000_000L;

    /** A command that was sent, and its response. */
    public record Logged(PrincipalKey key, long time, byte[] message, byte[] response) {}

    public final RecordedJournal journal = new RecordedJournal();
    public final List<Logged> log = new ArrayList<>();
    public final Commands commands = new Commands();
    public final ExchangeStateMachine machine;
    public long now = START;
    /** The cluster session on which commands arrive. */
    public long clusterSessionId = -1;

    private long depositId;

    public EngineFixture() {
        this(EngineLimits.MAX_REMEMBERED_REQUESTS);
    }

    public EngineFixture(final int maxRememberedRequests) {
        this(SenderCheck.NONE, maxRememberedRequests);
    }

    public EngineFixture(final SenderCheck senders) {
        this(senders, EngineLimits.MAX_REMEMBERED_REQUESTS);
    }

    private EngineFixture(final SenderCheck senders, final int maxRememberedRequests) {
        machine = new ExchangeStateMachine(journal, 7, senders, maxRememberedRequests);
    }

    /**
     * Creates an exchange with three assets and three instruments. Fee tier 0 charges makers 0.1 % and takers 0.2 %.
     */
    public static EngineFixture opened() {
        final EngineFixture exchange = new EngineFixture();
        exchange.open();
        return exchange;
    }

    /** As {@link #opened}, with encoding version 3 switched on. */
    public static EngineFixture openedWithEverything() {
        final EngineFixture exchange = opened();
        accept(exchange.operate(c -> c.setEncodingVersion(3)));
        return exchange;
    }

    public void open() {
        accept(operate(c -> c.genesis(OPERATOR, "test", MAKER_RATE, TAKER_RATE)));
        accept(operate(c -> c.setPrincipal(GATEWAY, Role.GATEWAY, true)));
        accept(operate(c -> c.setPrincipal(ADAPTER, Role.ADAPTER, true)));
        accept(operate(c -> c.createAsset(DEC, "DEC")));
        accept(operate(c -> c.createAsset(USD, "USD")));
        accept(operate(c -> c.createAsset(BTC, "BTC")));
        accept(operate(
                c -> c.createInstrument(DEC_USD, "DEC/USD", DEC, USD, d("0.01"), d("0.01"), d("1000000"), 100_000)));
        accept(operate(
                c -> c.createInstrument(BTC_USD, "BTC/USD", BTC, USD, d("0.5"), d("0.0001"), d("1000"), 50_000)));
        accept(operate(c ->
                c.createInstrument(DEC_BTC, "DEC/BTC", DEC, BTC, d("0.00000001"), d("1"), Long.MAX_VALUE, 50_000)));
    }

    /** Creates an account and credits it. */
    public void fund(final long account, final String dec, final String usd) {
        accept(operate(account, c -> c.createAccount(0)));
        deposit(account, DEC, dec);
        deposit(account, USD, usd);
    }

    public void deposit(final long account, final int asset, final String amount) {
        if (d(amount) != 0) {
            accept(adapt(account, c -> c.deposit(asset, d(amount), ++depositId)));
        }
    }

    public Response limit(final long account, final Side side, final String quantity, final String price) {
        return order(account, side, OrderType.LIMIT, TimeInForce.GTC, quantity, price, "");
    }

    public Response ioc(final long account, final Side side, final String quantity, final String price) {
        return order(account, side, OrderType.LIMIT, TimeInForce.IOC, quantity, price, "");
    }

    public Response market(final long account, final Side side, final String quantity) {
        return order(account, side, OrderType.MARKET, TimeInForce.IOC, quantity, "0", "");
    }

    public Response order(
            final long account,
            final Side side,
            final OrderType type,
            final TimeInForce timeInForce,
            final String quantity,
            final String price,
            final String clientOrderId) {
        return trade(account, c -> c.newOrder(DEC_USD, side, type, timeInForce, d(price), d(quantity), clientOrderId));
    }

    public Response cancel(final long account, final long orderId) {
        return trade(account, c -> c.cancel(orderId, ""));
    }

    public Response amend(final long account, final long orderId, final String newPrice, final String newQuantity) {
        return trade(account, c -> c.amend(orderId, "", d(newPrice), d(newQuantity)));
    }

    public Response operate(final Function<Commands, byte[]> command) {
        return operate(0, command);
    }

    public Response operate(final long account, final Function<Commands, byte[]> command) {
        return send(OPERATOR, account, command);
    }

    public Response adapt(final long account, final Function<Commands, byte[]> command) {
        return send(ADAPTER, account, command);
    }

    public Response trade(final long account, final Function<Commands, byte[]> command) {
        return send(GATEWAY, account, command);
    }

    /** Sends a new request of an account, valid for five seconds. */
    public Response send(final PrincipalKey key, final long account, final Function<Commands, byte[]> command) {
        commands.requestId++;
        commands.account = account;
        commands.validUntil = now + 5 * SECOND;
        return send(key, command.apply(commands));
    }

    /** Advances the clock and fires the timer. */
    public void pass(final long nanos) {
        now += nanos;
        machine.onTimer(now);
    }

    /** Returns the outcomes of the last command; a batch has one per inner command. */
    public List<Response> responses() {
        final byte[] response = log.get(log.size() - 1).response;
        final List<Response> responses = new ArrayList<>();
        for (int at = 0; at < response.length; at += Response.LENGTH) {
            responses.add(Response.decode(new UnsafeBuffer(response, at, Response.LENGTH)));
        }
        return responses;
    }

    /** Sends a message as it is. */
    public Response send(final PrincipalKey key, final byte[] message) {
        now += 1000;
        // Use an odd offset to catch code that assumes a particular offset or alignment.
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[message.length + 3]);
        buffer.putBytes(3, message);
        final int length = machine.onCommand(now, clusterSessionId, key, buffer, 3, message.length);
        assertThat(length).isPositive();
        assertThat(journal.hasCommandEnded()).isTrue();
        log.add(new Logged(key, now, message, response(machine, length)));
        return Response.decode(machine.response());
    }

    public static byte[] response(final ExchangeStateMachine machine, final int length) {
        final byte[] response = new byte[length];
        machine.response().getBytes(0, response);
        return response;
    }

    public List<byte[]> snapshot() {
        return snapshotOf(machine);
    }

    public static List<byte[]> snapshotOf(final ExchangeStateMachine machine) {
        final List<byte[]> messages = new ArrayList<>();
        machine.takeSnapshot((buffer, offset, length) -> {
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            messages.add(message);
        });
        return messages;
    }

    public static void restore(final ExchangeStateMachine machine, final List<byte[]> messages) {
        for (final byte[] message : messages) {
            machine.onSnapshotMessage(new UnsafeBuffer(message), 0, message.length);
        }
    }

    public static void accept(final Response outcome) {
        assertThat(outcome.isAccepted()).as("%s", outcome).isTrue();
    }

    /** Parses a decimal into base units. */
    public static long d(final String decimal) {
        return Decimal8.parse(decimal);
    }
}
