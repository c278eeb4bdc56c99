package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.ModelReplay;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.Arrays;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks how firms share the request store when they ask for more than it holds. */
class RequestPacingTest {
    private static final long FIRST_FIRM = 2_000;
    private static final long MILLI = 1_000_000;
    private static final long SIGNED_WINDOW_MS = 10_000;
    private static final int STEPS_PER_SECOND = 100;

    /** The order is unknown. The reject is remembered like any outcome, and needs no funds. */
    private static final Function<Commands, byte[]> AMEND = c -> c.amend(1, "", d("1"), d("1"));

    private final EngineFixture exchange = EngineFixture.openedAt(EncodingVersions.MIN_SERVED);

    @Test
    void shouldAllowTheHigherLimitsFromVersion14On() {
        final Capacity highest = Capacity.NONE.with(Resource.REQUESTS, Resource.REQUESTS.maximum());
        assertThat(exchange.operate(c -> c.setCapacity(highest)).reason()).isEqualTo(RejectReason.INVALID_LIMIT);
        enablePacing();
        accept(exchange.operate(c -> c.setCapacity(highest)));
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    @Slow
    void shouldServeEveryFirmInEverySecondOfALastingFlood() {
        open(4, 40_000);
        enablePacing();
        final int[] totals = new int[4];
        for (int second = 0; second < 80; second++) {
            final int[] executed = runSecond(600, 600, 600, 1_200);
            assertThat(Arrays.stream(executed).min().orElseThrow())
                    .as("the fewest requests of a firm in second %d", second)
                    .isPositive();
            Arrays.setAll(totals, firm -> totals[firm] + executed[firm]);
        }

        assertThat(Arrays.stream(totals).sum())
                .as("two lifetimes of a request have passed")
                .isGreaterThan(2 * 40_000 * 3 / 4);
        assertThat(totals[0]).isBetween(totals[2] * 9 / 10, totals[2] * 11 / 10);
    }

    @Test
    @Slow
    void shouldKeepServingAFloodingFirmAndGiveAModerateOneAllThatItAsksFor() {
        open(2, 100_000);
        enablePacing();
        for (int second = 0; second < 10; second++) {
            runSecond(8_000, 0);
        }
        for (int second = 10; second < 30; second++) {
            final int[] executed = runSecond(2_000, 100);
            assertThat(executed[0]).isPositive();
            assertThat(executed[1]).isEqualTo(100);
        }
    }

    @Test
    void shouldAnswerRetriesAndExecuteCancelsWhileAFirmIsPaced() {
        open(1, 64);
        final byte[] beforeSwitch = signed(0, AMEND);
        exchange.send(GATEWAY, beforeSwitch);
        enablePacing();
        sendUntilRefused();

        assertThat(exchange.send(GATEWAY, beforeSwitch).replayed()).isTrue();
        for (int i = 0; i < 100; i++) {
            assertThat(exchange.cancel(FIRST_FIRM, 1).reason()).isEqualTo(RejectReason.UNKNOWN_ORDER);
        }
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    void shouldServeAnotherFirmWhileOneFloodsTheStoreWithCancels() {
        open(2, 8_000);
        enablePacing();
        for (int second = 0; second < 15; second++) {
            for (int step = 0; step < 4; step++) {
                for (int i = 0; i < (second == 0 ? 1_600 : 100); i++) {
                    execute(exchange.machine, signed(0, c -> c.cancel(1, "")));
                }
                exchange.now += MILLI;
                assertThat(execute(exchange.machine, signed(1, AMEND)).reason()).isEqualTo(RejectReason.UNKNOWN_ORDER);
                exchange.now += SECOND / 4;
            }
        }
    }

    @Test
    void shouldKeepTheSamePaceAfterASnapshotAndAnElection() {
        open(1, 1_000);
        enablePacing();
        sendUntilRefused();
        final ExchangeStateMachine restored =
                new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        exchange.now += 2 * MILLI;
        exchange.machine.onNewTerm(exchange.now);
        restored.onNewTerm(exchange.now);

        for (int i = 0; i < 300; i++) {
            // Some requests expire within their slice of time, which makes room in it.
            final byte[] message = i % 7 == 0 ? encode(0, exchange.now + 20 * MILLI, AMEND) : signed(0, AMEND);
            assertThat(execute(restored, message)).isEqualTo(execute(exchange.machine, message));
            exchange.now += 3 * MILLI;
        }
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    private void open(final int firms, final long limit) {
        for (int firm = 0; firm < firms; firm++) {
            exchange.fund(FIRST_FIRM + firm, "0", "0");
        }
        accept(exchange.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.REQUESTS, limit))));
        exchange.pass(10 * SECOND);
    }

    private void enablePacing() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS)));
    }

    private void sendUntilRefused() {
        RejectReason reason = RejectReason.UNKNOWN_ORDER;
        for (int i = 0; i < 1_000 && reason == RejectReason.UNKNOWN_ORDER; i++) {
            reason = exchange.send(GATEWAY, signed(0, AMEND)).reason();
        }
        assertThat(reason).isEqualTo(RejectReason.OVERLOADED);
    }

    /** Has each firm send at its rate for a second, and returns how many of its requests were executed. */
    private int[] runSecond(final int... rates) {
        final int[] executed = new int[rates.length];
        for (int step = 0; step < STEPS_PER_SECOND; step++) {
            for (int firm = 0; firm < rates.length; firm++) {
                for (int i = 0; i < rates[firm] / STEPS_PER_SECOND; i++) {
                    final Response response = execute(exchange.machine, signed(firm, AMEND));
                    executed[firm] += response.reason() == RejectReason.OVERLOADED ? 0 : 1;
                }
            }
            exchange.now += SECOND / STEPS_PER_SECOND;
        }
        return executed;
    }

    private Response execute(final ExchangeStateMachine machine, final byte[] message) {
        machine.onCommand(exchange.now, GATEWAY, new UnsafeBuffer(message), 0, message.length);
        return Response.decode(machine.response());
    }

    private byte[] signed(final int firm, final Function<Commands, byte[]> command) {
        return encode(firm, ValidUntil.window(exchange.now / MILLI, SIGNED_WINDOW_MS, true), command);
    }

    private byte[] encode(final int firm, final long validUntil, final Function<Commands, byte[]> command) {
        exchange.commands.requestId++;
        exchange.commands.account = FIRST_FIRM + firm;
        exchange.commands.validUntil = validUntil;
        return command.apply(exchange.commands);
    }
}
