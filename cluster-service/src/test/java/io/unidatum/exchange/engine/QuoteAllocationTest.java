package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.TraderCommands;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.testing.Slow;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Checks that mass quotes, maker protection, batches, order lists, timers, limits and fees do not allocate once the
 * engine's tables have reached their working size.
 */
@Slow
class QuoteAllocationTest {
    private static final int COMMANDS = 5_000;
    private static final int ACCOUNTS = 10;
    private static final long STEP_NS = 1_000_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final EngineFixture exchange = EngineFixture.opened();

    @Test
    void shouldQuoteInBatchesAndCancelWithoutAllocating() {
        EngineFixture.accept(exchange.operate(c -> c.setVolumeTier(0, EngineFixture.USD, 1)));
        EngineFixture.accept(exchange.operate(c -> c.setMarketFees(DEC_USD, 0, -500, 1_000, true)));
        for (int i = 0; i < ACCOUNTS; i++) {
            exchange.fund(1000 + i, "1000000", "100000000");
            EngineFixture.accept(exchange.trade(1000 + i, c -> c.setSubAccount(0, "desk")));
            EngineFixture.accept(exchange.trade(
                    1000 + i, c -> c.setMakerProtection(DEC_USD, 20_000_000L, EngineFixture.SECOND, STEP_NS)));
            if (i % 2 == 0) {
                exchange.operate(1000 + i, c -> c.setAccountLimits(0, 0, 0, Long.MAX_VALUE));
            }
        }
        EngineFixture.accept(exchange.operate(1001, c -> c.setApiKey(1, 1, true)));
        for (final String asset : List.of("DEC", "USD")) {
            EngineFixture.accept(
                    exchange.operate(1001, c -> c.setSpendingLimit(1, asset, Long.MAX_VALUE, SpendingPeriod.DAY)));
        }
        exchange.commands.actor = 1;
        final ExchangeStateMachine machine = new ExchangeStateMachine((b, o, l, sequence, count, hash, position) -> {});
        exchange.log.forEach(entry -> machine.onCommand(
                entry.time(), entry.key(), new UnsafeBuffer(entry.message()), 0, entry.message().length));

        long allocated = Long.MAX_VALUE;
        for (int round = 0; round < 8 && allocated != 0; round++) {
            final List<DirectBuffer> commands = encode(round, machine.state().nextOrderId());
            final long before = threads.getCurrentThreadAllocatedBytes();
            run(machine, commands);
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(machine.state().nextTradeId()).isGreaterThan(1000);
        assertThat(allocated).isZero();
    }

    private void run(final ExchangeStateMachine machine, final List<DirectBuffer> commands) {
        for (int i = 0; i < commands.size(); i++) {
            exchange.now += STEP_NS;
            final DirectBuffer command = commands.get(i);
            machine.onCommand(exchange.now, EngineFixture.GATEWAY, command, 0, command.capacity());
        }
    }

    private List<DirectBuffer> encode(final int round, final long firstOrderId) {
        final Random random = new Random(round);
        final List<DirectBuffer> commands = new ArrayList<>();
        final Commands c = exchange.commands;
        c.requestIdHigh = round + 100;
        c.requestId = 0;
        for (int i = 0; i < COMMANDS; i++) {
            c.validUntil = exchange.now + (i + 1) * STEP_NS + EngineFixture.SECOND;
            final byte[] message =
                    switch (random.nextInt(13)) {
                        case 0 -> {
                            next(c, random);
                            yield c.massCancel(DEC_USD, Side.NULL_VAL);
                        }
                        case 1 -> {
                            next(c, random);
                            yield c.setDeadManTimer((1 + random.nextInt(3)) * EngineFixture.SECOND);
                        }
                        case 2, 3, 4, 5 -> quote(c, random);
                        case 6 -> bracket(c, random);
                        case 7 -> TraderCommands.testOf(bracket(c, random));
                        case 8 -> {
                            next(c, random);
                            yield named().apply(c);
                        }
                        case 9 -> {
                            next(c, random);
                            final byte[] order = named().apply(c);
                            TraderCommands.addOrder(c.next().replaceOrder().clientOrderId("mine"), order);
                            yield c.message();
                        }
                        default -> batch(c, random, firstOrderId + i);
                    };
            commands.add(new UnsafeBuffer(message));
        }
        return commands;
    }

    private static OrderMessage named() {
        return OrderMessage.limit(Side.BUY, "0.1", "99").id("mine");
    }

    private static byte[] bracket(final Commands c, final Random random) {
        next(c, random);
        return c.list(
                ListType.BRACKET,
                List.of(
                        OrderMessage.limit(Side.BUY, "0.1", "100.05").apply(c),
                        OrderMessage.limit(Side.SELL, "0", "100.1").apply(c),
                        OrderMessage.stop(Side.SELL, "0", "99.99")
                                .flags(random.nextBoolean() ? OrderFlag.PERSISTENT : 0)
                                .apply(c)));
    }

    private static byte[] quote(final Commands c, final Random random) {
        next(c, random);
        final Level[] levels = new Level[20];
        final long middle = 10_000_000_000L + 1_000_000L * random.nextInt(10);
        for (int i = 0; i < levels.length; i++) {
            final Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
            final long away = 1_000_000L * (1 + i);
            levels[i] = new Level(
                    side, side == Side.BUY ? middle - away : middle + away, 1_000_000L * (1 + random.nextInt(9)));
        }
        return c.massQuote(DEC_USD, 0, SelfTradePrevention.CANCEL_OLDEST, levels);
    }

    private static byte[] batch(final Commands c, final Random random, final long orderId) {
        final byte[][] messages = new byte[8][];
        for (int i = 0; i < messages.length; i++) {
            next(c, random);
            final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            final long price = 10_000_000_000L + 1_000_000L * (random.nextInt(41) - 20);
            messages[i] = switch (i % 3) {
                case 0 -> c.cancel(orderId - i, "");
                case 1 -> c.amend(orderId + i, "", price, 5_000_000L);
                default -> c.newOrder(DEC_USD, side, OrderType.LIMIT, TimeInForce.IOC, price, 2_000_000L, "");
            };
        }
        next(c, random);
        return c.batch(messages);
    }

    private static void next(final Commands c, final Random random) {
        c.requestId++;
        c.account = 1000 + random.nextInt(ACCOUNTS);
    }
}
