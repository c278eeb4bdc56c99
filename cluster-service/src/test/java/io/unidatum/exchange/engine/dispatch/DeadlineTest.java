package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.OPERATOR;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks what becomes of commands that arrive after their deadline, and for how long requests are remembered. */
class DeadlineTest {
    private static final long ALICE = 1001;
    private static final long MILLI = 1_000_000;
    private static final Function<Commands, byte[]> BUY =
            c -> c.newOrder(DEC_USD, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, d("100"), d("1"), "");
    private static final Function<Commands, byte[]> MASS_CANCEL = c -> c.massCancel(0, Side.NULL_VAL);

    private EngineFixture exchange = opened();

    @Test
    void shouldExecuteNothingThatAddsRiskOrUndoesANewerCommandAfterItsDeadline() {
        final long order = place("");
        final long sub = exchange.trade(ALICE, c -> c.setSubAccount(0, "desk")).orderId();
        final List<Function<Commands, byte[]>> commands = List.of(
                BUY,
                c -> c.amend(order, "", d("99"), d("2")),
                c -> c.replace(order, OrderStatus.NULL_VAL, BUY.apply(c)),
                c -> quote(c, bid("90")),
                c -> c.transfer(ALICE, sub, USD, d("1")),
                c -> c.requestWithdrawal(USD, d("1"), 0, "somewhere"),
                c -> c.setDeadManTimer(0),
                c -> c.setFirmDeadManTimer(SECOND));
        final long late = window(100);
        exchange.pass(101 * MILLI);
        exchange.journal.take();

        assertThat(commands.stream().map(command -> send(0, late, command).reason()))
                .containsOnly(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.journal.take()).isEmpty();
        accept(send(0, window(100), BUY));
    }

    @Test
    void shouldGiveAnOriginalThatArrivesAfterItsRetryTheOutcomeAndThenExpireIt() {
        final long original = window(20_000);
        final long orderId = send(1, window(100), BUY).orderId();

        for (final long waitNs : new long[] {19 * SECOND, 5 * SECOND}) {
            exchange.pass(waitNs);
            final Response copy = send(1, original, BUY);
            assertThat(copy.replayed()).isTrue();
            assertThat(copy.orderId()).isEqualTo(orderId);
        }
        exchange.pass(26 * SECOND);

        assertThat(send(1, original, BUY).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.machine.openOrderCount()).isOne();
    }

    @Test
    void shouldRecogniseTheLastRetryUntilItsOwnDeadlineAlsoAfterASnapshot() {
        accept(send(1, window(20_000), BUY));
        final ExchangeStateMachine restored =
                new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        exchange.pass(24_900 * MILLI);
        final byte[] retry = encode(1, window(20_000), BUY);
        exchange.pass(19_900 * MILLI);

        assertThat(exchange.send(GATEWAY, retry).replayed()).isTrue();
        restored.onCommand(exchange.now, GATEWAY, new UnsafeBuffer(retry), 0, retry.length);
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldRecogniseADelayedRetryThatExtendsAPlainValidUntil() {
        accept(send(1, exchange.now + 5 * SECOND, BUY));
        exchange.pass(4 * SECOND);
        final long extended = exchange.now + 5 * SECOND;
        exchange.pass(4 * SECOND);

        assertThat(send(1, extended, BUY).replayed()).isTrue();
        assertThat(exchange.machine.openOrderCount()).isOne();
    }

    @Test
    void shouldKeepPlainRequestsOnlyUntilValidUntilOnceAQuarterOfTheStoreIsUsed() {
        final long limit = 1_000;
        accept(exchange.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.REQUESTS, limit))));
        exchange.pass(60 * SECOND);
        final var unknown = (Function<Commands, byte[]>) c -> c.amend(1, "", d("1"), d("1"));
        final long validUntil = exchange.now + 5 * SECOND;
        for (int i = 1; i <= limit / 4 + 100; i++) {
            final byte[] message = encode(i, validUntil, unknown);
            exchange.machine.onCommand(exchange.now, GATEWAY, new UnsafeBuffer(message), 0, message.length);
        }
        exchange.pass(6 * SECOND);

        assertThat(exchange.machine.state().requests.size()).isEqualTo(limit / 4);
    }

    @Test
    void shouldSpareOnlyNewerOrdersHoweverOftenALateMassCancelIsRepeated() {
        for (final Function<Commands, byte[]> cancel :
                List.<Function<Commands, byte[]>>of(MASS_CANCEL, c -> c.firmMassCancel(0, Side.NULL_VAL))) {
            exchange = opened();
            place("");
            final long late = window(5_000);
            exchange.pass(36 * SECOND);
            final long newer = place("");

            for (int i = 0; i < 2; i++) {
                exchange.pass(60 * SECOND);
                final Response response = send(1, late, cancel);
                accept(response);
                assertThat(response.leavesQuantity()).as("spared").isOne();
                assertThat(exchange.machine.openOrderCount()).isOne();
            }
            accept(exchange.cancel(ALICE, newer));
        }
    }

    @Test
    void shouldSpareNothingIfTheCancelIsInTimeOrTheClientSentNoTime() {
        final long inTime = window(5_000);
        final long untimed = ValidUntil.window(exchange.now / MILLI, 5_000, false);
        exchange.pass(SECOND);
        place("");
        accept(send(0, inTime, MASS_CANCEL));
        assertThat(exchange.machine.openOrderCount()).isZero();

        exchange.pass(60 * SECOND);
        place("");
        accept(send(0, untimed, MASS_CANCEL));
        assertThat(exchange.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldCancelLateByOrderIdButSpareANewerOrderWithTheClientOrderId() {
        place("old");
        final long late = exchange.now + SECOND;
        exchange.pass(60 * SECOND);
        final long newer = place("reused");
        final int remembered = exchange.machine.state().requests.size();

        accept(send(0, late, c -> c.cancel(0, "old")));
        assertThat(send(0, late, c -> c.cancel(0, "reused")).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        accept(send(0, late, c -> c.cancel(newer, "")));
        assertThat(exchange.machine.state().requests.size()).isEqualTo(remembered);
    }

    @Test
    void shouldEndAllThatWasAcceptedUpToTheCutoff() {
        final long late = exchange.now + SECOND;
        exchange.pass(31 * SECOND - MILLI);
        place("older");
        exchange.pass(MILLI);
        place("newer");

        assertThat(send(0, late, MASS_CANCEL).leavesQuantity()).as("spared").isOne();

        accept(exchange.trade(ALICE, c -> c.cancel(0, "newer")));
        assertThat(exchange.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldReportASparedOrderAndExecuteTheRetryThatHasANewTime() {
        final long late = window(100);
        exchange.pass(31 * SECOND);
        place("reused");
        accept(exchange.trade(ALICE, c -> quote(c, bid("90"))));

        assertThat(send(1, late, c -> c.cancel(0, "reused")).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(send(2, late, DeadlineTest::quote).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.machine.openOrderCount()).isEqualTo(2);

        accept(send(1, window(100), c -> c.cancel(0, "reused")));
        accept(send(2, window(100), DeadlineTest::quote));
        assertThat(exchange.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldWithdrawAllQuotesIfOneIsOlderThanTheCutoff() {
        accept(exchange.trade(ALICE, c -> quote(c, bid("90"))));
        final long late = window(100);
        exchange.pass(31 * SECOND);
        accept(exchange.trade(ALICE, c -> quote(c, bid("90"), bid("91"))));

        accept(send(0, late, DeadlineTest::quote));

        assertThat(exchange.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldExecuteALateKillSwitchInFull() {
        final long late = window(100);
        exchange.pass(SECOND);
        place("");

        accept(send(0, late, c -> c.killSwitch("stop")));

        assertThat(exchange.machine.openOrderCount()).isZero();
        assertThat(exchange.trade(ALICE, BUY).reason()).isEqualTo(RejectReason.ACCOUNT_BLOCKED);
    }

    @Test
    void shouldNeverRepeatAKillSwitchAfterTheBlockHasEnded() {
        final long validUntil = exchange.now + SECOND;
        accept(send(1, validUntil, c -> c.killSwitch("stop")));
        accept(exchange.operate(ALICE, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 0, "")));

        exchange.pass(25 * SECOND);
        assertThat(send(1, validUntil, c -> c.killSwitch("stop")).replayed()).isTrue();
        exchange.pass(2 * SECOND);
        assertThat(send(1, validUntil, c -> c.killSwitch("stop")).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        place("");
    }

    @Test
    void shouldRecogniseTheLateCopyOfACancelThatWasExecutedInTime() {
        final long validUntil = exchange.now + 5 * SECOND;
        accept(send(1, validUntil, MASS_CANCEL));
        place("reused");
        accept(send(2, validUntil, c -> c.cancel(0, "reused")));
        place("reused");
        exchange.pass(29 * SECOND);

        assertThat(send(1, validUntil, MASS_CANCEL).replayed()).isTrue();
        assertThat(send(2, validUntil, c -> c.cancel(0, "reused")).replayed()).isTrue();
        assertThat(exchange.machine.openOrderCount()).isOne();
    }

    @Test
    void shouldNotExecuteACancelThatOnlyAsksForItsOutcomeOrIsAnOperatorsAndLate() {
        place("");

        assertThat(send(0, ValidUntil.REPLAY_ONLY, MASS_CANCEL).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.send(OPERATOR, encode(0, exchange.now, MASS_CANCEL)).reason())
                .isEqualTo(RejectReason.EXPIRED_COMMAND);
    }

    private static EngineFixture opened() {
        final EngineFixture exchange = EngineFixture.opened();
        exchange.fund(ALICE, "100", "10000");
        return exchange;
    }

    private static Level bid(final String price) {
        return new Level(Side.BUY, d(price), d("1"));
    }

    private static byte[] quote(final Commands commands, final Level... levels) {
        return commands.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, levels);
    }

    private long place(final String clientOrderId) {
        final Response placed =
                exchange.order(ALICE, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, "1", "100", clientOrderId);
        accept(placed);
        return placed.orderId();
    }

    /** The validUntil of a request that a client makes now. */
    private long window(final long windowMs) {
        return ValidUntil.window(exchange.now / MILLI, windowMs, true);
    }

    private Response send(final long key, final long validUntil, final Function<Commands, byte[]> command) {
        return exchange.send(GATEWAY, encode(key, validUntil, command));
    }

    /** Encodes a command of Alice's. Those with the same key, unless it is 0, have the same request id. */
    private byte[] encode(final long key, final long validUntil, final Function<Commands, byte[]> command) {
        final Commands commands = exchange.commands;
        final long next = commands.requestId + 1;
        commands.requestId = key == 0 ? next : -key;
        commands.account = ALICE;
        commands.validUntil = validUntil;
        final byte[] message = command.apply(commands);
        commands.requestId = next;
        return message;
    }
}
