package io.unidatum.exchange.benchmarks.cost;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the orders that the set-up and the cases share. Prices are in ticks, and quantities in lots. */
final class Orders {
    /** The tick size and the lot size of every market: 0.01. */
    static final long STEP = 1_000_000;

    /** The price at which the markets trade. */
    static final long MIDDLE = 10_000;

    private Orders() {}

    static byte[] limit(final Commands commands, final long market, final Side side, final long ticks) {
        return limit(commands, market, side, ticks, 1, TimeInForce.GTC);
    }

    static byte[] limit(
            final Commands commands,
            final long market,
            final Side side,
            final long ticks,
            final long lots,
            final TimeInForce timeInForce) {
        return commands.newOrder(market, side, OrderType.LIMIT, timeInForce, ticks * STEP, lots * STEP, "");
    }

    /** A stop to sell one lot. */
    static byte[] stop(final Commands commands, final long market, final long ticks, final TimeInForce timeInForce) {
        return with(
                commands.newOrder(market, Side.SELL, OrderType.STOP_LIMIT, timeInForce, ticks * STEP, STEP, ""),
                order -> order.stopPrice(ticks * STEP));
    }

    static byte[] trailingStop(final Commands commands, final long market) {
        return with(
                commands.newOrder(market, Side.SELL, OrderType.TRAILING_STOP, TimeInForce.GTC, 0, STEP, ""),
                order -> order.trailingOffset(MIDDLE / 2 * STEP));
    }

    /** A market buy whose amount, in base units of the quote asset, decides its quantity. */
    static byte[] byAmount(final Commands commands, final long market, final long amount) {
        return with(
                commands.newOrder(market, Side.BUY, OrderType.MARKET, TimeInForce.IOC, 0, 0, ""),
                order -> order.quoteAmount(amount));
    }

    static byte[] with(final byte[] order, final Consumer<NewOrderEncoder> change) {
        change.accept(new NewOrderEncoder().wrap(new UnsafeBuffer(order), MessageHeaderEncoder.ENCODED_LENGTH));
        return order;
    }

    /** Sets the state of a logical connection that has a grace period of a second. */
    static byte[] connection(final Commands commands, final ConnectionState state) {
        commands.connectionId = 1;
        return commands.setConnection(1, CostExchange.SECOND, state);
    }
}
