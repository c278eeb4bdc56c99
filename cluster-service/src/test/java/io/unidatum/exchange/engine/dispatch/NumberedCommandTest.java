package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.protocol.CommandIdentity.CLIENT_NUMBER;
import static io.unidatum.exchange.protocol.CommandIdentity.GATEWAY_NUMBER;
import static io.unidatum.exchange.protocol.CommandIdentity.REQUEST_ID;
import static io.unidatum.exchange.sbe.order.RejectReason.IN_DOUBT;
import static io.unidatum.exchange.sbe.order.RejectReason.NONE;
import static io.unidatum.exchange.sbe.order.RejectReason.OVERLOADED;
import static io.unidatum.exchange.sbe.order.RejectReason.PASSED_OVER;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NumberedCommandTest {
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final int WINDOW = 1024;

    private final EngineFixture exchange = EngineFixture.opened();
    private final CommandGroupWriter group = new CommandGroupWriter();
    private final GroupOutcomeReader response = new GroupOutcomeReader();
    private ExchangeStateMachine machine = exchange.machine;
    private long epoch;

    @BeforeEach
    void openGateway() {
        exchange.fund(ALICE, "1000", "1000000");
        exchange.fund(BOB, "1000", "1000000");
        epoch = open(0, WINDOW).orderId();
    }

    @Test
    void shouldWriteOneFrameForAGroupAndStoreNoRequest() {
        final int frames = exchange.journal.frames.size();
        final int remembered = machine.state().requests.size();

        final List<Response> outcomes = send(1, GATEWAY_NUMBER, buy(), buy(), cancel(1));

        assertThat(outcomes).extracting(Response::orderId).containsExactly(1L, 2L, 1L);
        assertThat(outcomes).extracting(Response::requestIdLow).containsExactly(1L, 2L, 3L);
        assertThat(outcomes).extracting(Response::requestIdHigh).containsOnly(epoch);
        assertThat(exchange.journal.frames).hasSize(frames + 1);
        assertThat(machine.state().requests.size()).isEqualTo(remembered);
    }

    @Test
    void shouldExecuteOnlyTheNewPartOfAResend() {
        send(1, GATEWAY_NUMBER, buy());

        final List<Response> outcomes = send(1, GATEWAY_NUMBER, buy(), buy());

        assertThat(outcomes).extracting(Response::orderId).containsExactly(1L, 2L);
        assertThat(outcomes).extracting(Response::replayed).containsExactly(true, false);
        assertThat(machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldNotAcceptARejectedOrderWhenItIsResentWithItsCancel() {
        accept(exchange.operate(ALICE, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 1, "")));
        accept(exchange.ioc(ALICE, Side.BUY, "1", "1"));
        final byte[][] commands = {buy(), command(ALICE, c -> c.massCancel(0, Side.NULL_VAL))};
        assertThat(reasons(send(1, REQUEST_ID, commands))).containsExactly(RejectReason.RATE_LIMITED, NONE);

        exchange.pass(2 * SECOND);

        assertThat(reasons(send(1, REQUEST_ID, commands))).containsExactly(RejectReason.RATE_LIMITED, NONE);
        assertThat(machine.openOrderCount()).isZero();
    }

    @Test
    void shouldExecuteARefusedTransferOnlyUnderANewNumber() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS)));
        final long desk = exchange.trade(ALICE, c -> c.setSubAccount(0, "desk")).orderId();
        final byte[] transfer = command(ALICE, c -> c.transfer(ALICE, desk, EngineFixture.DEC, d("2000")));
        assertThat(reasons(send(1, REQUEST_ID, transfer))).containsExactly(RejectReason.INSUFFICIENT_BALANCE);

        exchange.deposit(ALICE, EngineFixture.DEC, "1000");

        assertThat(reasons(send(1, REQUEST_ID, transfer))).containsExactly(RejectReason.INSUFFICIENT_BALANCE);
        assertThat(reasons(send(2, REQUEST_ID, transfer))).containsExactly(NONE);
    }

    @Test
    void shouldRejectACommandThatWasPassedOverForGood() {
        assertThat(reasons(send(2, GATEWAY_NUMBER, buy()))).containsExactly(NONE);

        assertThat(reasons(send(1, GATEWAY_NUMBER, buy(), buy()))).containsExactly(PASSED_OVER, NONE);

        assertThat(List.of(response.rejectsNumber(0), response.rejectsNumber(1)))
                .containsExactly(true, false);
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldKeepExactlyAWindowOfOutcomes() {
        for (int number = 1; number <= WINDOW + 1; number++) {
            send(number, GATEWAY_NUMBER, buy());
        }

        final List<Response> outcomes = send(1, GATEWAY_NUMBER, buy(), buy());

        assertThat(reasons(outcomes)).containsExactly(IN_DOUBT, NONE);
        assertThat(outcomes.get(1).orderId()).isEqualTo(2);
        assertThat(machine.openOrderCount()).isEqualTo(WINDOW + 1);
    }

    @Test
    void shouldDiscardTheOutcomesThatTheGatewayNoLongerAwaits() {
        send(1, GATEWAY_NUMBER, buy(), buy());
        deliver(GATEWAY, encode(3, 2, GATEWAY_NUMBER, buy()));

        assertThat(reasons(send(1, GATEWAY_NUMBER, buy(), buy()))).containsExactly(IN_DOUBT, NONE);
    }

    @Test
    void shouldRecogniseAClientsRequestIdUnderANewNumber() {
        final byte[] order = buy();
        send(1, REQUEST_ID, order);

        assertThat(send(2, REQUEST_ID, order).get(0).replayed()).isTrue();
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldRecogniseAClientsNumberAtAnotherGateway() {
        final long client = open(ALICE, 64).orderId();
        send(1, CLIENT_NUMBER, numbered(ALICE, client, 2));
        epoch = open(0, WINDOW).orderId();

        final List<Response> outcomes = send(
                1, CLIENT_NUMBER, numbered(ALICE, client, 2), numbered(ALICE, client, 1), numbered(BOB, client, 3));

        assertThat(reasons(outcomes)).containsExactly(NONE, PASSED_OVER, IN_DOUBT);
        assertThat(IntStream.range(0, 3).noneMatch(response::rejectsNumber)).isTrue();
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldTradeWhileTheRequestStoreIsFull() {
        accept(exchange.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.REQUESTS, 100))));
        assertThat(IntStream.range(0, 200)
                        .mapToObj(i -> exchange.ioc(ALICE, Side.BUY, "1", "1").reason()))
                .endsWith(OVERLOADED);

        final long client = open(ALICE, 64).orderId();

        assertThat(reasons(send(1, GATEWAY_NUMBER, buy()))).containsExactly(NONE);
        assertThat(reasons(send(2, CLIENT_NUMBER, numbered(ALICE, client, 1)))).containsExactly(NONE);
    }

    @Test
    void shouldEvictOnlyIdleSendersAndNeverExecuteTheirNumbers() {
        final long first = open(ALICE, CommandRules.MAX_FIRM_WINDOW).orderId();
        assertThat(open(ALICE, 1).reason()).isEqualTo(OVERLOADED);
        accept(open(BOB, 1));

        exchange.pass(31 * SECOND);
        accept(open(ALICE, 1));

        assertThat(reasons(send(1, CLIENT_NUMBER, numbered(ALICE, first, 1)))).containsExactly(IN_DOUBT);
        assertThat(machine.openOrderCount()).isZero();
    }

    @Test
    void shouldBoundTheSendersOfAllAccountsWithoutDisplacingAGateway() {
        exchange.pass(31 * SECOND);
        final int firms = EngineLimits.MAX_SENDER_WINDOWS / CommandRules.MAX_FIRM_WINDOW;
        for (int i = 0; i < firms; i++) {
            exchange.fund(2000 + i, "0", "0");
            accept(open(2000 + i, CommandRules.MAX_FIRM_WINDOW));
        }

        assertThat(open(ALICE, CommandRules.MAX_FIRM_WINDOW).reason()).isEqualTo(OVERLOADED);
        assertThat(reasons(send(1, GATEWAY_NUMBER, buy()))).containsExactly(NONE);
    }

    @Test
    void shouldKeepOutcomesAndGapsInASnapshot() {
        send(2, GATEWAY_NUMBER, buy());
        machine = new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
        EngineFixture.restore(machine, exchange.snapshot());

        assertThat(machine.stateHash()).isEqualTo(exchange.machine.stateHash());
        assertThat(reasons(send(1, GATEWAY_NUMBER, buy(), buy(), buy()))).containsExactly(PASSED_OVER, NONE, NONE);
        assertThat(machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldRefuseAnEpochFromBeforeARestore() {
        machine.onRestored(exchange.now += SECOND);

        assertThat(send(1, GATEWAY_NUMBER, buy())).isEmpty();

        assertThat(response.refusal()).isEqualTo(IN_DOUBT);
        assertThat(open(0, WINDOW).orderId()).isGreaterThan(epoch);
    }

    @Test
    void shouldEndAnEpochWithItsFirstRefusal() {
        accept(exchange.operate(c -> c.setPrincipal(GATEWAY, Role.GATEWAY, false)));
        send(1, GATEWAY_NUMBER, buy());
        assertThat(response.refusal()).isEqualTo(RejectReason.NOT_AUTHORISED);
        accept(exchange.operate(c -> c.setPrincipal(GATEWAY, Role.GATEWAY, true)));

        send(2, GATEWAY_NUMBER, buy());

        assertThat(response.refusal()).isEqualTo(IN_DOUBT);
        assertThat(machine.openOrderCount()).isZero();
    }

    @Test
    void shouldNotLetAnotherKeyUseOrEndAnEpoch() {
        deliver(EngineFixture.ADAPTER, encode(1, 1, GATEWAY_NUMBER, buy()));
        assertThat(response.refusal()).isEqualTo(IN_DOUBT);

        assertThat(send(1, GATEWAY_NUMBER, buy()).get(0).replayed()).isFalse();
    }

    @Test
    void shouldNotReplayASignedCommandUnderANewNumber() {
        accept(exchange.operate(c -> c.setWithdrawalRules(EngineFixture.USD, 0, 1, 0, true, "")));
        final byte[] withdrawal = command(ALICE, c -> c.requestWithdrawal(EngineFixture.USD, d("1"), 0, "abc"));

        final List<Response> outcomes = send(1, GATEWAY_NUMBER, withdrawal, withdrawal);

        assertThat(reasons(outcomes)).containsOnly(NONE);
        assertThat(outcomes).extracting(Response::replayed).containsExactly(false, true);
    }

    @Test
    void shouldRespondAsANewLeaderToAGroupThatItExecutedSilently() {
        final byte[] message = encode(1, 1, GATEWAY_NUMBER, buy());
        machine.respondsToGroups(false);
        assertThat(machine.onCommand(exchange.now, GATEWAY, new UnsafeBuffer(message), 0, message.length))
                .isZero();

        machine.respondsToGroups(true);

        assertThat(deliver(GATEWAY, message).get(0).orderId()).isEqualTo(1);
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldExecuteGroupsWithoutAllocating() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        machine = new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});
        EngineFixture.restore(machine, exchange.snapshot());
        long allocated = Long.MAX_VALUE;
        for (int round = 0; round < 20 && allocated != 0; round++) {
            final byte[][] commands = new byte[200][];
            final long firstOrder = machine.acceptedOrderCount() + 1;
            Arrays.setAll(commands, i -> i % 2 == 0 ? buy() : cancel(firstOrder + i / 2));
            final long first = 1 + 200L * round;
            final UnsafeBuffer message = new UnsafeBuffer(encode(first, first, GATEWAY_NUMBER, commands));

            final long before = threads.getCurrentThreadAllocatedBytes();
            machine.onCommand(exchange.now, GATEWAY, message, 0, message.capacity());
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertThat(machine.acceptedOrderCount()).isGreaterThanOrEqualTo(100);
        assertThat(allocated).isZero();
    }

    private Response open(final long account, final int window) {
        return exchange.trade(account, c -> c.openSender(window));
    }

    private byte[] buy() {
        return command(ALICE, NumberedCommandTest::order);
    }

    private byte[] cancel(final long orderId) {
        return command(ALICE, c -> c.cancel(orderId, ""));
    }

    private byte[] numbered(final long account, final long clientEpoch, final long number) {
        final Commands commands = new Commands();
        commands.requestIdHigh = clientEpoch;
        commands.requestId = number;
        commands.account = account;
        commands.validUntil = exchange.now + 5 * SECOND;
        return order(commands);
    }

    private byte[] command(final long account, final Function<Commands, byte[]> encoder) {
        exchange.commands.requestId++;
        exchange.commands.account = account;
        exchange.commands.validUntil = exchange.now + 5 * SECOND;
        return encoder.apply(exchange.commands);
    }

    private static byte[] order(final Commands commands) {
        return commands.newOrder(DEC_USD, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, d("10"), d("1"), "");
    }

    private List<Response> send(final long firstNumber, final CommandIdentity identity, final byte[]... commands) {
        return deliver(GATEWAY, encode(firstNumber, 1, identity, commands));
    }

    private byte[] encode(
            final long firstNumber, final long oldestNumber, final CommandIdentity identity, final byte[]... commands) {
        group.begin(epoch, firstNumber, oldestNumber);
        for (final byte[] command : commands) {
            assertThat(group.add(new UnsafeBuffer(command), 0, command.length, identity))
                    .isTrue();
        }
        final byte[] message = new byte[group.length()];
        group.buffer().getBytes(0, message);
        return message;
    }

    private List<Response> deliver(final PrincipalKey key, final byte[] message) {
        final int length = machine.onCommand(exchange.now += 1000, key, new UnsafeBuffer(message), 0, message.length);
        assertThat(response.wrap(machine.response(), 0, length)).isTrue();
        return IntStream.range(0, response.count())
                .mapToObj(i -> Response.of(response.outcome(i)))
                .toList();
    }

    private static List<RejectReason> reasons(final List<Response> outcomes) {
        return outcomes.stream().map(Response::reason).toList();
    }
}
