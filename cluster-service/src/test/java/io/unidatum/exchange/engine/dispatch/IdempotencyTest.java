package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Business;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.ClusterTimeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a repeated request id takes effect once and always gets the same response. */
class IdempotencyTest {
    private static final long ALICE = 1001;
    private final EngineFixture exchange = EngineFixture.opened();

    @BeforeEach
    void fund() {
        exchange.fund(ALICE, "100", "10000");
        exchange.journal.take();
    }

    @Test
    void shouldAnswerARepeatedRequestAsTheFirstTime() {
        final byte[] message = buy(1, "10", exchange.now + 5 * SECOND);
        final Response first = exchange.send(GATEWAY, message);
        exchange.journal.take();
        exchange.cancel(ALICE, first.orderId());
        exchange.journal.take();
        final Response second = exchange.send(GATEWAY, message);

        assertThat(exchange.journal.take()).isEmpty();
        assertThat(second.replayed()).isTrue();
        assertThat(second).usingRecursiveComparison().ignoringFields("replayed").isEqualTo(first);
    }

    @Test
    void shouldRememberARejectToo() {
        final byte[] message = buy(1, "1000", exchange.now + 5 * SECOND);
        assertThat(exchange.send(GATEWAY, message).reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);
        exchange.deposit(ALICE, EngineFixture.USD, "1000000");
        final Response second = exchange.send(GATEWAY, message);

        assertThat(second.reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);
        assertThat(second.replayed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void shouldLeaveTheIdOfARefusedPaymentFree(final Payment payment) {
        allowPayments(EncodingVersions.SAFEGUARDS);
        assertThat(pay(payment, "300").reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);
        assertThat(pay(payment, "200").reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);
        exchange.deposit(ALICE, EngineFixture.DEC, "1000");

        final Response executed = pay(payment, "200");

        accept(executed);
        assertThat(pay(payment, "200").replayed()).isTrue();
        assertThat(pay(payment, "200").lastSequence()).isEqualTo(executed.lastSequence());
        assertThat(pay(payment, "300").reason()).isEqualTo(RejectReason.REQUEST_ID_REUSED);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRememberARefusedPaymentUntilSafeguardsAreSwitchedOn(final Payment payment) {
        allowPayments(EncodingVersions.CUTOFFS);
        assertThat(pay(payment, "200").reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);

        assertThat(pay(payment, "1").reason()).isEqualTo(RejectReason.REQUEST_ID_REUSED);
    }

    @Test
    void shouldRejectTheSameIdWithOtherContent() {
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + 5 * SECOND)));
        final Response other = exchange.send(GATEWAY, buy(1, "11", exchange.now + 5 * SECOND));

        assertThat(other.reason()).isEqualTo(RejectReason.REQUEST_ID_REUSED);
        assertThat(other.replayed()).isFalse();
    }

    @Test
    void shouldTakeALaterValidUntilForTheSameContent() {
        final Response first = exchange.send(GATEWAY, buy(1, "10", exchange.now + 5 * SECOND));
        exchange.now += 4 * SECOND;
        final Response second = exchange.send(GATEWAY, buy(1, "10", exchange.now + 5 * SECOND));
        exchange.now += 4 * SECOND;
        final Response third = exchange.send(GATEWAY, buy(1, "10", exchange.now + 5 * SECOND));

        assertThat(second.replayed()).isTrue();
        assertThat(third.replayed()).isTrue();
        assertThat(third.orderId()).isEqualTo(first.orderId());
    }

    @Test
    void shouldGiveEachOfTheRequestsThatExpireTogetherItsOwnOutcomeWhenItIsSentAgainLater() {
        final long validUntil = exchange.now + 5 * SECOND;
        final long[] orderIds = new long[6];
        for (int i = 0; i < orderIds.length; i++) {
            orderIds[i] = exchange.send(GATEWAY, buy(i + 1, "1", validUntil)).orderId();
        }
        for (int i = 0; i < orderIds.length; i++) {
            final Response again = exchange.send(GATEWAY, buy(i + 1, "1", validUntil + SECOND));
            assertThat(again.replayed()).isTrue();
            assertThat(again.orderId()).isEqualTo(orderIds[i]);
        }
    }

    @Test
    void shouldNotExecuteACommandAfterItsValidUntil() {
        final byte[] message = buy(1, "10", exchange.now + SECOND);
        exchange.now += SECOND + 1;
        assertThat(exchange.send(GATEWAY, message).reason()).isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.journal.take()).isEmpty();
    }

    @Test
    void shouldReplayButNeverExecuteAReplayOnlyCommand() {
        exchange.journal.take();
        assertThat(exchange.send(GATEWAY, buy(1, "10", ValidUntil.REPLAY_ONLY)).reason())
                .isEqualTo(RejectReason.EXPIRED_COMMAND);
        assertThat(exchange.journal.take()).isEmpty();
        final Response first = exchange.send(GATEWAY, buy(1, "10", exchange.now + SECOND));

        final Response again = exchange.send(GATEWAY, buy(1, "10", ValidUntil.REPLAY_ONLY));

        assertThat(again.replayed()).isTrue();
        assertThat(again.orderId()).isPositive().isEqualTo(first.orderId());
    }

    @Test
    void shouldRejectAValidUntilTooFarAhead() {
        assertThat(exchange.send(GATEWAY, buy(1, "10", exchange.now + 31 * SECOND))
                        .reason())
                .isEqualTo(RejectReason.VALID_UNTIL_TOO_FAR);
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + 30 * SECOND)));
    }

    @Test
    void shouldForgetARequestOnceItsValidUntilHasPassed() {
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + SECOND)));
        final int remembered = exchange.machine.state().requests.size();
        exchange.now += 40 * SECOND;
        exchange.send(GATEWAY, new byte[0]);

        assertThat(remembered).isPositive();
        assertThat(exchange.machine.state().requests.size()).isZero();
    }

    /**
     * A retry that is in a failed leader's log is executed once a majority is available again. The original request
     * must therefore be remembered however long the outage lasts.
     */
    @Test
    void shouldRememberARequestOverAnyTimeWithoutALeader() {
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + 25 * SECOND)));
        exchange.journal.take();
        exchange.now += 3600 * SECOND;
        exchange.machine.onNewTerm(exchange.now);
        exchange.now += 20 * SECOND;
        final Response again = exchange.send(GATEWAY, buy(1, "10", exchange.now + 25 * SECOND));

        assertThat(again.replayed()).isTrue();
        assertThat(exchange.journal.take()).isEmpty();
    }

    @Test
    void shouldForgetARequestAfterItsTimeWithALeader() {
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + 25 * SECOND)));
        exchange.now += 60 * SECOND;
        exchange.machine.onNewTerm(exchange.now);
        exchange.machine.onNewTerm(exchange.now);
        // A plain request is remembered for twice the time that it had left.
        exchange.now += 50 * SECOND - EngineFixture.SECOND / 2;
        exchange.send(GATEWAY, new byte[0]);
        final int remembered = exchange.machine.state().requests.size();
        exchange.now += SECOND;
        exchange.send(GATEWAY, new byte[0]);

        assertThat(remembered).isOne();
        assertThat(exchange.machine.state().requests.size()).isZero();
    }

    @Test
    void shouldRememberTheSameWhetherOrNotASnapshotWasBetween() {
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + 25 * SECOND)));
        exchange.now += 60 * SECOND + 12_345_678;
        exchange.machine.onNewTerm(exchange.now);
        final ExchangeStateMachine restored =
                new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
        EngineFixture.restore(restored, exchange.snapshot());

        for (int i = 0; i < 30_000; i++) {
            exchange.now += SECOND / 1000;
            exchange.machine.onTimer(exchange.now);
            restored.onTimer(exchange.now);
            assertThat(restored.state().requests.size())
                    .isEqualTo(exchange.machine.state().requests.size());
        }
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldNotRememberARateLimitReject() {
        accept(exchange.operate(ALICE, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 1, "")));
        accept(exchange.send(GATEWAY, buy(1, "10", exchange.now + 5 * SECOND)));
        final byte[] message = buy(2, "10", exchange.now + 5 * SECOND);
        assertThat(exchange.send(GATEWAY, message).reason()).isEqualTo(RejectReason.RATE_LIMITED);
        exchange.now += SECOND;

        final Response again = exchange.send(GATEWAY, message);
        accept(again);
        assertThat(again.replayed()).isFalse();
    }

    @Test
    void shouldRefuseWhenItCanRememberNoMore() {
        final EngineFixture small = new EngineFixture(12);
        small.open();
        accept(small.operate(ALICE, c -> c.createAccount(0)));
        accept(small.operate(1002, c -> c.createAccount(0)));
        accept(small.operate(1003, c -> c.createAccount(0)));
        assertThat(small.operate(1004, c -> c.createAccount(0)).reason()).isEqualTo(RejectReason.OVERLOADED);
        small.now += 7 * SECOND;
        accept(small.operate(1004, c -> c.createAccount(0)));
    }

    @Test
    void shouldKeepTheRequestAcrossASnapshot() {
        final byte[] message = buy(1, "10", exchange.now + 5 * SECOND);
        final Response first = exchange.send(GATEWAY, message);
        final ExchangeStateMachine restored =
                new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        restored.onCommand(exchange.now, GATEWAY, new UnsafeBuffer(message), 0, message.length);

        assertThat(Response.decode(restored.response()))
                .usingRecursiveComparison()
                .ignoringFields("replayed")
                .isEqualTo(first);
        assertThat(restored.lastSequence()).isEqualTo(exchange.machine.lastSequence());
    }

    @Test
    void shouldReturnTheTimeToAnyKeyWithoutChangingTheState() {
        exchange.commands.requestId = 9;
        final byte[] query = exchange.commands.timeQuery();
        final Business before = Business.of(exchange.machine);
        final int length = exchange.machine.onCommand(
                exchange.now + 7, PrincipalKey.NONE, new UnsafeBuffer(query), 0, query.length);

        assertThat(length).isEqualTo(MessageHeaderDecoder.ENCODED_LENGTH + ClusterTimeDecoder.BLOCK_LENGTH);
        final ClusterTimeDecoder response =
                new ClusterTimeDecoder().wrapAndApplyHeader(exchange.machine.response(), 0, new MessageHeaderDecoder());
        assertThat(response.time()).isEqualTo(exchange.now + 7);
        assertThat(response.lastSequence()).isEqualTo(exchange.machine.lastSequence());
        assertThat(Business.of(exchange.machine)).isEqualTo(before);
    }

    @Test
    void shouldNeverLetTheTimeGoBack() {
        exchange.limit(ALICE, Side.BUY, "1", "1");
        final long time = exchange.machine.time();
        exchange.now -= 10 * SECOND;
        final Response response = exchange.limit(ALICE, Side.BUY, "1", "2");

        assertThat(response.time()).isEqualTo(time);
        assertThat(exchange.machine.time()).isEqualTo(time);
    }

    private enum Payment {
        WITHDRAWAL,
        TRANSFER
    }

    private void allowPayments(final int encodingVersion) {
        accept(exchange.operate(c -> c.setEncodingVersion(encodingVersion)));
        accept(exchange.operate(c -> c.setWithdrawalRules(EngineFixture.DEC, 0, 0, 0, true, "")));
        accept(exchange.trade(ALICE, c -> c.setSubAccount(0, "desk")));
    }

    /** Sends a payment of DEC, always with the same request id. */
    private Response pay(final Payment payment, final String amount) {
        final Commands commands = new Commands();
        commands.requestIdHigh = 0xabc;
        commands.requestId = 1;
        commands.account = ALICE;
        commands.validUntil = exchange.now + 5 * SECOND;
        final byte[] message = payment == Payment.WITHDRAWAL
                ? commands.requestWithdrawal(EngineFixture.DEC, d(amount), 0, "DEC00")
                : commands.transfer(ALICE, ReservedAccounts.FIRST_SUB_ACCOUNT, EngineFixture.DEC, d(amount));
        return exchange.send(GATEWAY, message);
    }

    private byte[] buy(final long requestId, final String quantity, final long validUntil) {
        exchange.commands.requestIdHigh = 0xabc;
        exchange.commands.requestId = requestId;
        exchange.commands.account = ALICE;
        exchange.commands.validUntil = validUntil;
        final byte[] message = exchange.commands.newOrder(
                DEC_USD, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, d("100"), d(quantity), "");
        exchange.commands.requestIdHigh = 0x1234;
        exchange.commands.requestId = 1_000_000 + exchange.log.size();
        return message;
    }
}
