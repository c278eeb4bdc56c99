package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests limits that are reached in the middle of a group of commands. */
class GroupLimitsTest {
    private static final long ALICE = 1001;
    private static final long BOB = 1002;

    private final EngineFixture exchange = EngineFixture.opened();
    private long epoch;
    private long nextNumber = 1;

    @BeforeEach
    void openTheExchange() {
        exchange.fund(ALICE, "1000000", "100000000");
        exchange.fund(BOB, "1000000", "100000000");
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.LAST)));
        epoch = exchange.trade(0, c -> c.openSender(256)).orderId();
    }

    @Test
    void shouldNotFillASideOfTheBook() {
        accept(exchange.operate(c -> c.setInstrumentRules(DEC_USD, Long.MAX_VALUE, 100_000, 0, 0, 0, "")));
        accept(exchange.operate(c -> c.setInstrumentTerms(DEC_USD, 1, d("1"), 0, false)));
        final byte[] bid = order(ALICE, DEC_USD, BUY, "40000000000", "0.00000001");

        assertThat(send(List.of(bid, bid))).containsExactly(RejectReason.NONE, RejectReason.BOOK_SIDE_FULL);
    }

    @Test
    void shouldNoticeThatATradeOfTheSameGroupHasTakenTheLastPositions() {
        accept(exchange.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.POSITIONS, 2))));

        final List<RejectReason> reasons = send(List.of(
                order(ALICE, DEC_USD, SELL, "1", "100"),
                order(BOB, DEC_USD, BUY, "1", "100"),
                order(ALICE, BTC_USD, BUY, "1", "100")));

        assertThat(reasons).containsExactly(RejectReason.NONE, RejectReason.NONE, RejectReason.POSITION_CAPACITY);
    }

    @Test
    void shouldNotPassTheLimitOnOpenOrders() {
        accept(exchange.operate(c -> c.setCapacity(Capacity.NONE.with(Resource.ORDERS, 400))));
        final List<byte[]> bids = Collections.nCopies(250, order(ALICE, DEC_USD, BUY, "1", "100"));

        assertThat(send(bids)).containsOnly(RejectReason.NONE);
        assertThat(send(bids)).endsWith(RejectReason.ORDER_CAPACITY);

        assertThat(exchange.machine.openOrderCount()).isLessThanOrEqualTo(400);
    }

    private byte[] order(
            final long account, final long instrument, final Side side, final String quantity, final String price) {
        exchange.commands.account = account;
        exchange.commands.validUntil = exchange.now + 5 * SECOND;
        return exchange.commands.newOrder(
                instrument, side, OrderType.LIMIT, TimeInForce.GTC, d(price), d(quantity), "");
    }

    private List<RejectReason> send(final List<byte[]> commands) {
        final CommandGroupWriter group = new CommandGroupWriter().begin(epoch, nextNumber, nextNumber);
        for (final byte[] command : commands) {
            assertThat(group.add(new UnsafeBuffer(command), 0, command.length, CommandIdentity.GATEWAY_NUMBER))
                    .isTrue();
        }
        nextNumber += commands.size();
        final int length = exchange.machine.onCommand(exchange.now, GATEWAY, group.buffer(), 0, group.length());
        final GroupOutcomeReader response = new GroupOutcomeReader();
        assertThat(response.wrap(exchange.machine.response(), 0, length)).isTrue();
        return IntStream.range(0, response.count())
                .mapToObj(i -> response.outcome(i).rejectReason())
                .toList();
    }
}
