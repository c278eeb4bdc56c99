package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Business;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SampleCommands;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes every command template with false lengths, counts and nested headers. The engine must respond to each command
 * without throwing, and a MALFORMED command must change nothing.
 */
class CommandFuzzTest {
    private static final int HEADER = 8;
    private static final int BATCH_BLOCK = HEADER + 50;
    private static final int MASS_QUOTE_BLOCK = HEADER + 55;
    private static final int[] LENGTHS = {0, 1, 7, 8, 17, 47, 48, 49, 64, 65, 255, 0x7fff, 0x8000, 0xffff};

    private Random random;
    private EngineFixture exchange;

    @Test
    void shouldAnswerEveryDamagedCommandInAShortRun() {
        fuzz(Property.tries(5));
    }

    @Test
    @Slow
    void shouldAnswerEveryDamagedCommandAndChangeNothingIfItIsMalformed() {
        fuzz(Property.tries(35));
    }

    private void fuzz(final Property property) {
        property.check(seeds(), seed -> {
            random = new Random(seed);
            exchange = SampleCommands.exchange();
            for (int i = 0; i < 250; i++) {
                final SampleCommands sample = SampleCommands.values()[random.nextInt(SampleCommands.values().length)];
                final PrincipalKey key = random.nextInt(10) == 0 ? EngineFixture.OPERATOR : sample.key;
                exchange.now += EngineFixture.SECOND / 20;
                send(key, damage(encode(sample)), "seed " + seed + " message " + i);
            }
            Invariants.check(exchange.machine.state(), "seed " + seed);
        });
    }

    private byte[] encode(final SampleCommands sample) {
        next(sample.account);
        return switch (sample) {
            case BATCH -> batch();
            case MASS_QUOTE -> massQuote();
            default -> sample.command.apply(exchange.commands);
        };
    }

    private byte[] batch() {
        final byte[][] messages = new byte[1 + random.nextInt(5)][];
        for (int i = 0; i < messages.length; i++) {
            next(1001 + random.nextInt(2));
            messages[i] = random.nextBoolean()
                    ? exchange.commands.cancel(random.nextInt(9), "")
                    : exchange.commands.newOrder(
                            DEC_USD, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, 100_000_000L, 1_000_000L, "");
        }
        next(1001);
        return exchange.commands.batch(messages);
    }

    private byte[] massQuote() {
        final Level[] levels = new Level[random.nextInt(5)];
        Arrays.setAll(levels, i -> new Level(Side.BUY, (1 + i) * 100_000_000L, 1_000_000L));
        return exchange.commands.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, levels);
    }

    private void next(final long account) {
        exchange.commands.requestId++;
        exchange.commands.account = account;
        exchange.commands.connectionId = 0;
        exchange.commands.validUntil = exchange.now + 2 * EngineFixture.SECOND;
    }

    private byte[] damage(final byte[] message) {
        byte[] damaged = message;
        for (int times = random.nextInt(3); times >= 0; times--) {
            damaged = damageOnce(damaged);
        }
        return damaged;
    }

    private byte[] damageOnce(final byte[] message) {
        if (message.length < HEADER) {
            return message;
        }
        final int length = LENGTHS[random.nextInt(LENGTHS.length)];
        return switch (random.nextInt(8)) {
            case 0 -> Arrays.copyOf(message, random.nextInt(message.length));
            case 1 -> Arrays.copyOf(message, message.length + 1 + random.nextInt(70));
            case 2 -> putShort(message, 0, length);
            case 3 -> putShort(message, 0, message.length - HEADER - random.nextInt(3));
            case 4 -> putShort(message, 2 * random.nextInt(4), random.nextInt(120));
            // Corrupt the count or the block length of a batch or a repeating group.
            case 5 -> putShort(message, (random.nextBoolean() ? BATCH_BLOCK : MASS_QUOTE_BLOCK) + 2, length);
            case 6 -> putShort(message, random.nextBoolean() ? BATCH_BLOCK - 2 : MASS_QUOTE_BLOCK, length);
            default -> {
                final byte[] damaged = message.clone();
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                yield damaged;
            }
        };
    }

    private static byte[] putShort(final byte[] message, final int at, final int value) {
        if (at + Short.BYTES > message.length) {
            return message;
        }
        final byte[] damaged = message.clone();
        new UnsafeBuffer(damaged).putShort(at, (short) value);
        return damaged;
    }

    private void send(final PrincipalKey key, final byte[] message, final String context) {
        exchange.machine.onTimer(exchange.now);
        final Business before = Business.of(exchange.machine);
        final int remembered = exchange.machine.state().requests.size();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[message.length]);
        buffer.putBytes(0, message);
        final int length = exchange.machine.onCommand(exchange.now, key, buffer, 0, message.length);
        assertThat(length).as(context).isPositive();
        final int templateId =
                new MessageHeaderDecoder().wrap(exchange.machine.response(), 0).templateId();
        if (templateId != CommandOutcomeDecoder.TEMPLATE_ID) {
            // The mutation has produced a query for the time or for balances.
            assertThat(Business.of(exchange.machine)).as(context).isEqualTo(before);
            return;
        }
        assertThat(length % Response.LENGTH).as(context).isZero();
        final Response response = Response.decode(exchange.machine.response());
        if (response.reason() == RejectReason.MALFORMED) {
            assertThat(length).as(context).isEqualTo(Response.LENGTH);
            assertThat(Business.of(exchange.machine)).as(context).isEqualTo(before);
            assertThat(exchange.machine.state().requests.size()).as(context).isEqualTo(remembered);
        } else if (length == Response.LENGTH && !response.isAccepted()) {
            assertThat(Business.of(exchange.machine)).as(context).isEqualTo(before);
        }
    }
}
