package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.OPERATOR;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Sends the same commands to two exchanges: to one in groups, which are prefetched, and to the other singly. The
 * exchanges are large enough for every stage of the {@link Lookahead} to run.
 */
@Slow
class LookaheadTest {
    private static final int ACCOUNTS = 2_100;
    private static final int RESTING_ORDERS = 35_000;
    private static final int CACHED_ORDERS = 1 << 15;
    private static final int ROUNDS = 200;

    private static final long FIRST_ACCOUNT = 1_000;
    private static final long FIRST_INSTRUMENT = 10;
    private static final int DEEP_INSTRUMENTS = 4;

    /** One more instrument starts without orders, so that its sides are often empty. */
    private static final int INSTRUMENTS = DEEP_INSTRUMENTS + 1;

    private static final long TICK = d("0.01");
    private static final long MIDDLE = d("100");
    private static final long[] EXTREMES = {
        0, 1, -1, -TICK, Long.MIN_VALUE, Long.MAX_VALUE, Long.MAX_VALUE / TICK * TICK, 1L << 32, 65_536, TICK << 40
    };

    private final Random random = new Random(1);
    private final Commands commands = new Commands();
    private final CommandGroupWriter group = new CommandGroupWriter();
    private final GroupOutcomeReader response = new GroupOutcomeReader();
    private final EngineUnderTest grouped = new EngineUnderTest();
    private final EngineUnderTest single = new EngineUnderTest();
    private final Set<RejectReason> reasons = EnumSet.noneOf(RejectReason.class);
    private final List<Placed> placed = new ArrayList<>();

    private long now;
    private long epoch;
    private long nextNumber = 1;
    private long nextAccount = FIRST_ACCOUNT + ACCOUNTS;

    /** An order that was accepted, and may have been closed since. */
    private record Placed(long account, long orderId, String clientOrderId) {}

    @Test
    void shouldNotChangeTheResultOfAnyCommand() {
        open();
        while (grouped.machine.openOrderCount() < RESTING_ORDERS) {
            send(CommandRules.MAX_GROUP_COMMANDS, this::restingOrder);
        }

        final SlicedSnapshot snapshot = new SlicedSnapshot(grouped.machine);
        for (int round = 0; round < ROUNDS; round++) {
            send(1 + random.nextInt(CommandRules.MAX_GROUP_COMMANDS), this::anyCommand);
            assertThat(grouped.machine.openOrderCount()).isGreaterThan(CACHED_ORDERS);
            if (round % 10 == 0) {
                createAccount();
            }
        }
        snapshot.finish();

        Invariants.check(grouped.machine.state(), "in groups");
        assertThat(describe(grouped.machine.state())).isEqualTo(describe(single.machine.state()));
        assertThat(grouped.machine.tradeCount()).isGreaterThan(1_000);
        assertThat(reasons)
                .contains(
                        RejectReason.MALFORMED,
                        RejectReason.UNKNOWN_ACCOUNT,
                        RejectReason.UNKNOWN_INSTRUMENT,
                        RejectReason.UNKNOWN_ORDER,
                        RejectReason.UNKNOWN_ENUM_VALUE,
                        RejectReason.INVALID_PRICE,
                        RejectReason.DUPLICATE_CLIENT_ORDER_ID);
    }

    private void open() {
        final EngineFixture exchange = EngineFixture.opened();
        for (int i = 0; i < INSTRUMENTS; i++) {
            final long id = FIRST_INSTRUMENT + i;
            final int base = 10 + i;
            accept(exchange.operate(c -> c.createAsset(base, "A" + base)));
            accept(exchange.operate(c ->
                    c.createInstrument(id, "A" + base + "/USD", base, USD, TICK, d("0.01"), d("1000000"), 100_000)));
        }
        for (long account = FIRST_ACCOUNT; account < nextAccount; account++) {
            exchange.fund(account, "0", "10000000");
            for (int i = 0; i < INSTRUMENTS; i++) {
                exchange.deposit(account, 10 + i, "10000");
            }
        }
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.LAST)));
        epoch = exchange.trade(0, c -> c.openSender(1024)).orderId();
        now = exchange.now;
        commands.requestId = exchange.commands.requestId;
        final List<byte[]> snapshot = exchange.snapshot();
        grouped.restore(snapshot);
        single.restore(snapshot);
    }

    /** Creates the account that earlier commands have named while it was unknown. */
    private void createAccount() {
        final long account = nextAccount++;
        operate(next(account).createAccount(0));
        operate(next(account).adjust(USD, d("1000000"), "funds"));
    }

    private void operate(final byte[] command) {
        accept(decode(apply(grouped, OPERATOR, command)));
        accept(decode(apply(single, OPERATOR, command)));
    }

    private void send(final int maxCount, final Supplier<byte[]> source) {
        now += 1_000;
        group.begin(epoch, nextNumber, nextNumber);
        final List<byte[]> sent = new ArrayList<>();
        while (sent.size() < maxCount) {
            final byte[] command = source.get();
            final CommandIdentity identity =
                    random.nextInt(4) == 0 ? CommandIdentity.REQUEST_ID : CommandIdentity.GATEWAY_NUMBER;
            if (!group.add(new UnsafeBuffer(command), 0, command.length, identity)) {
                break;
            }
            sent.add(command);
        }
        final byte[] message = new byte[group.length()];
        group.buffer().getBytes(0, message);

        final byte[] outcomes = apply(grouped, GATEWAY, message);

        assertThat(response.wrap(new UnsafeBuffer(outcomes), 0, outcomes.length))
                .isTrue();
        assertThat(response.count()).isEqualTo(sent.size());
        for (int i = 0; i < sent.size(); i++) {
            final Response expected = decode(apply(single, GATEWAY, sent.get(i)));
            assertThat(resultOf(Response.of(response.outcome(i))))
                    .as("command %d", nextNumber + i)
                    .isEqualTo(resultOf(expected));
            note(expected, sent.get(i));
        }
        nextNumber += sent.size();
    }

    private void note(final Response outcome, final byte[] command) {
        reasons.add(outcome.reason());
        if (outcome.isAccepted() && outcome.commandTemplateId() == NewOrderEncoder.TEMPLATE_ID) {
            final String clientOrderId = new UnsafeBuffer(command)
                    .getStringWithoutLengthAscii(
                            MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.clientOrderIdEncodingOffset(),
                            NewOrderEncoder.clientOrderIdLength());
            placed.add(new Placed(outcome.account(), outcome.orderId(), clientOrderId.trim()));
        }
    }

    private byte[] apply(final EngineUnderTest engine, final PrincipalKey key, final byte[] message) {
        final byte[] answer = engine.apply(new StepWriter.Input(now, key, 0, message, false));
        engine.tape.take();
        engine.tape.frames.clear();
        return answer;
    }

    private byte[] restingOrder() {
        final Side side = side();
        final long distance = TICK * (1 + random.nextInt(500));
        final long price = side == Side.BUY ? MIDDLE - distance : MIDDLE + distance;
        return order(account(), FIRST_INSTRUMENT + random.nextInt(DEEP_INSTRUMENTS), side, TimeInForce.GTC, price);
    }

    private byte[] anyCommand() {
        final byte[] command = wellFormedCommand();
        final int block = MessageHeaderEncoder.ENCODED_LENGTH;
        switch (random.nextInt(20)) {
            case 0 -> {
                return Arrays.copyOf(command, block + random.nextInt(command.length - block));
            }
            case 1 -> command[block + NewOrderEncoder.sideEncodingOffset()] = (byte) random.nextInt();
            case 2 -> {
                final int fields = block + NewOrderEncoder.instrumentIdEncodingOffset();
                command[fields + random.nextInt(command.length - fields)] = (byte) random.nextInt();
            }
            default -> {}
        }
        return command;
    }

    private byte[] wellFormedCommand() {
        final Placed known = placed.get(placed.size() - 1 - random.nextInt(random.nextBoolean() ? 200 : placed.size()));
        final long instrument = FIRST_INSTRUMENT + random.nextInt(INSTRUMENTS);
        final long price = MIDDLE + TICK * (random.nextInt(400) - 200);
        final TimeInForce timeInForce = random.nextBoolean() ? TimeInForce.GTC : TimeInForce.IOC;
        return switch (random.nextInt(16)) {
            case 0 -> next(known.account).cancel(known.orderId, "");
            case 1 -> next(known.account).cancel(0, known.clientOrderId);
            case 2 -> next(known.account).amend(known.orderId, "", price, d("2"));
            case 3 -> next(known.account).amend(0, known.clientOrderId, extreme(), d("1"));
            case 4 -> next(account()).cancel(random.nextBoolean() ? extreme() : known.orderId, "");
            case 5 -> order(extreme(), instrument, side(), timeInForce, price);
            case 6 -> order(nextAccount - random.nextInt(2), instrument, Side.BUY, timeInForce, price);
            case 7 -> order(account(), extreme() & 0xffff_ffffL, side(), timeInForce, price);
            case 8 -> order(account(), instrument, side(), timeInForce, extreme());
            case 9, 10, 11 -> order(account(), instrument, side(), timeInForce, price);
            default -> restingOrder();
        };
    }

    private byte[] order(
            final long account, final long instrument, final Side side, final TimeInForce inForce, final long price) {
        final String clientOrderId = random.nextBoolean() ? "" : "order-" + random.nextInt(200);
        final long quantity = d("1") * (1 + random.nextInt(3));
        return next(account).newOrder(instrument, side, OrderType.LIMIT, inForce, price, quantity, clientOrderId);
    }

    private Commands next(final long account) {
        commands.requestId++;
        commands.account = account;
        commands.validUntil = now + 5 * SECOND;
        return commands;
    }

    private long account() {
        return FIRST_ACCOUNT + random.nextInt(ACCOUNTS);
    }

    private Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long extreme() {
        return EXTREMES[random.nextInt(EXTREMES.length)];
    }

    private static Response decode(final byte[] outcome) {
        return Response.decode(new UnsafeBuffer(outcome));
    }

    /** Leaves out the request id, which a group replaces with its number. */
    private static List<Object> resultOf(final Response outcome) {
        return List.of(
                outcome.reason(),
                outcome.status(),
                outcome.cancelReason(),
                outcome.orderId(),
                outcome.filledQuantity(),
                outcome.leavesQuantity(),
                outcome.filledNotional(),
                outcome.fee(),
                outcome.firstSequence(),
                outcome.lastSequence());
    }

    /** Lists the accounts and orders. State hashes would differ, because they cover the journal and the senders. */
    private static List<List<Long>> describe(final ExchangeState state) {
        final List<List<Long>> rows = new ArrayList<>();
        for (final int account : state.accounts.sorted()) {
            rows.add(List.of(state.accounts.id(account), state.accounts.sequence(account)));
            state.assets
                    .sorted()
                    .forEach(asset -> rows.add(
                            List.of(state.accounts.available(account, asset), state.accounts.held(account, asset))));
            for (int order = state.accountOrders.first(account);
                    order != OrderRecords.NO_ORDER;
                    order = state.accountOrders.next(order)) {
                rows.add(List.of(
                        state.orders.id(order),
                        state.orders.price(order),
                        state.orders.leaves(order),
                        state.orders.priority(order)));
            }
        }
        return rows;
    }
}
