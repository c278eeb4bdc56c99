package io.unidatum.exchange.apitests.retries;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Attempt;
import io.unidatum.exchange.apitests.retries.RetryClient.Response;
import io.unidatum.exchange.apitests.retries.RetryClient.Status;
import io.unidatum.exchange.apitests.retries.RetryClient.Trader;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** A retry client for the binary port, which resends a command with identical bytes. */
final class BinaryRetryClient implements RetryClient {
    private static final long ONE = BinaryTrader.ONE;
    private static final long MARKET = ExchangeTestCluster.DEC_USD;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final RawBinaryClient client;
    private final Trader trader;
    private long validUntilNs;

    BinaryRetryClient(final int port, final Trader trader) throws IOException {
        this.trader = trader;
        validUntil(trader.createdMs() + OrderEntry.DEDUPLICATION_WINDOW.toMillis());
        client = new RawBinaryClient(port);
        client.write(client.logon(0, null, trader.account()));
        assertThat(client.next().templateId()).isNotEqualTo(RejectDecoder.TEMPLATE_ID);
    }

    void validUntil(final long clusterMs) {
        validUntilNs = TimeUnit.MILLISECONDS.toNanos(clusterMs);
    }

    @Override
    public Supplier<Response> send(final Write write, final Attempt attempt) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final CommandEncoder command =
                new CommandEncoder(buffer, 0).requestId(trader.account(), 0).validUntil(validUntilNs);
        encode(write, command);
        client.write(RawBinaryClient.framed(buffer, command.offset() + command.length()));
        return () -> {
            final Response response = read();
            if (write == Write.BATCH) {
                assertThat(read().status() == Status.REFUSED).isEqualTo(response.status() == Status.REFUSED);
            }
            return response;
        };
    }

    private Response read() {
        final RawBinaryClient.Message message = client.next();
        if (message.templateId() != CommandOutcomeDecoder.TEMPLATE_ID) {
            return new Response(Status.REFUSED, RawBinaryClient.code(message).name());
        }
        final CommandResult result = CommandResult.of(
                new CommandOutcomeDecoder().wrapAndApplyHeader(message.buffer(), 0, new MessageHeaderDecoder()));
        final Status accepted = result.replayed() ? Status.REPLAYED : Status.EXECUTED;
        return new Response(result.accepted() ? accepted : Status.REFUSED, result.toString());
    }

    private void encode(final Write write, final CommandEncoder command) {
        switch (write) {
            case RESTING_ORDER -> buy(command, 50);
            case FILLED_ORDER -> buy(command, 100);
            case OCO ->
                command.newOco()
                        .instrumentId(MARKET)
                        .side(Side.BUY)
                        .timeInForce(TimeInForce.GTC)
                        .quantity(ONE)
                        .limitPrice(50 * ONE)
                        .stopPrice(150 * ONE);
            case BRACKET -> {
                final NewOrderListEncoder.OrdersEncoder orders =
                        command.newOrderList().listType(ListType.BRACKET).ordersCount(2);
                leg(orders, Side.BUY, OrderType.LIMIT).price(100 * ONE).quantity(ONE);
                leg(orders, Side.SELL, OrderType.STOP).stopPrice(40 * ONE);
            }
            case OTOCO -> {
                final NewOrderListEncoder.OrdersEncoder orders =
                        command.newOrderList().listType(ListType.BRACKET).ordersCount(3);
                leg(orders, Side.BUY, OrderType.LIMIT).price(50 * ONE).quantity(ONE);
                leg(orders, Side.SELL, OrderType.LIMIT).price(150 * ONE);
                leg(orders, Side.SELL, OrderType.STOP).stopPrice(40 * ONE);
            }
            case BATCH -> {
                command.batch().count(2);
                for (final int price : List.of(50, 100)) {
                    command.wrap(command.buffer(), command.offset() + command.length());
                    buy(command.requestId(trader.account(), price), price);
                }
            }
            case AMEND -> command.amendOrder().clientOrderId(TARGET).newQuantity(ONE);
            case CANCEL, CANCEL_LIST -> command.cancelOrder().clientOrderId(TARGET);
            case MASS_CANCEL -> command.massCancel();
            case QUOTES ->
                command.massQuote()
                        .instrumentId(MARKET)
                        .quotesCount(1)
                        .next()
                        .side(Side.BUY)
                        .price(100 * ONE)
                        .quantity(ONE);
            case KILL_SWITCH -> command.killSwitch().reason("test");
            case TIMER -> command.setDeadManTimer().timeoutNs(3_600 * SECOND);
            case PROTECTION ->
                command.setMakerProtection()
                        .instrumentId(MARKET)
                        .quantity(ONE)
                        .windowNs(SECOND)
                        .freezeNs(SECOND);
            default -> throw new IllegalArgumentException("the binary port has no " + write);
        }
    }

    private static void buy(final CommandEncoder command, final long price) {
        command.newOrder()
                .instrumentId(MARKET)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(price * ONE)
                .quantity(ONE);
    }

    private static NewOrderListEncoder.OrdersEncoder leg(
            final NewOrderListEncoder.OrdersEncoder orders, final Side side, final OrderType type) {
        return orders.next()
                .instrumentId(MARKET)
                .side(side)
                .orderType(type)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
