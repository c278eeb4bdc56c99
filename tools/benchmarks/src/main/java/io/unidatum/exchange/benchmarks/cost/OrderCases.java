package io.unidatum.exchange.benchmarks.cost;

import static io.unidatum.exchange.benchmarks.cost.CostCase.accepted;
import static io.unidatum.exchange.benchmarks.cost.CostCase.rejected;
import static io.unidatum.exchange.benchmarks.cost.Crowd.AUCTION;
import static io.unidatum.exchange.benchmarks.cost.Crowd.CALLER;
import static io.unidatum.exchange.benchmarks.cost.Crowd.DEEP;
import static io.unidatum.exchange.benchmarks.cost.Crowd.PARTNER;
import static io.unidatum.exchange.benchmarks.cost.Crowd.PAUPER;
import static io.unidatum.exchange.benchmarks.cost.Crowd.PLAIN;
import static io.unidatum.exchange.benchmarks.cost.Crowd.TRAILING;
import static io.unidatum.exchange.benchmarks.cost.Orders.MIDDLE;
import static io.unidatum.exchange.benchmarks.cost.Orders.STEP;
import static io.unidatum.exchange.sbe.order.RejectReason.INSUFFICIENT_BALANCE;
import static io.unidatum.exchange.sbe.order.RejectReason.UNKNOWN_ORDER;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.TraderCommands;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** The cases of the commands that place, change or test orders. */
final class OrderCases {
    private static final long BID = MIDDLE - 100;
    private static final long VAST_AMOUNT = 1L << 56;

    private OrderCases() {}

    static List<CostCase> plain() {
        return List.of(
                accepted("new_order", x -> OrderCases::bid).thenCancel(),
                accepted("new_order_trading", x -> taking(x, PLAIN, MIDDLE)),
                unfunded("new_order", OrderCases::bid),
                accepted("stop", x -> c -> Orders.stop(c, PLAIN, BID, TimeInForce.GTC))
                        .thenCancel(),
                accepted("amend", x -> amendment(x.trade(CALLER, OrderCases::bid)))
                        .thenCancel(),
                rejected("amend", UNKNOWN_ORDER, amendment(1)),
                accepted("replace", x -> replacement(x.trade(CALLER, OrderCases::bid)))
                        .thenCancel(),
                rejected("replace", UNKNOWN_ORDER, replacement(1)),
                accepted("oco", x -> OrderCases::oco).thenCancel(),
                unfunded("oco", OrderCases::oco),
                accepted("list", x -> OrderCases::list).thenCancel(),
                unfunded("list", OrderCases::list),
                accepted("mass_quote_of_64", x -> OrderCases::quotes).thenCancel(),
                unfunded("mass_quote_of_64", OrderCases::quotes),
                accepted("batch_of_64", x -> OrderCases::batch).thenCancel(),
                unfunded("batch_of_64", OrderCases::batch),
                accepted("test_order", x -> c -> TraderCommands.testOf(bid(c))),
                unfunded("test_order", c -> TraderCommands.testOf(bid(c))));
    }

    /** The orders that look at other customers' orders without trading with them. */
    static List<CostCase> searching(final Crowd crowd) {
        final long lastTicks = MIDDLE + (crowd.depth() - 1) / 10;
        return List.of(
                accepted("fill_or_kill_beyond_the_book", x -> fillOrKill(lastTicks, crowd.depth() + 1)),
                accepted("fill_or_kill_beyond_its_price", x -> fillOrKill(lastTicks - 1, crowd.depth())),
                accepted("fill_or_kill_meeting_own_order", x -> {
                            x.trade(CALLER, c -> Orders.limit(c, DEEP, Side.SELL, lastTicks));
                            return fillOrKill(lastTicks, crowd.depth() + 1);
                        })
                        .thenCancel(),
                unfunded("by_amount", c -> Orders.byAmount(c, DEEP, VAST_AMOUNT)),
                accepted("test_by_amount", x -> c -> TraderCommands.testOf(Orders.byAmount(c, DEEP, VAST_AMOUNT))),
                accepted("trailing_stop", x -> c -> Orders.trailingStop(c, TRAILING))
                        .thenCancel(),
                unfunded("trailing_stop", c -> Orders.trailingStop(c, TRAILING)),
                accepted("trade_moving_trailing_stops", x -> taking(x, TRAILING, MIDDLE + x.nextId())),
                accepted("stop_in_auction", x -> c -> Orders.stop(c, AUCTION, MIDDLE, TimeInForce.GTC))
                        .thenCancel());
    }

    static byte[] bid(final Commands commands) {
        return Orders.limit(commands, PLAIN, Side.BUY, BID);
    }

    private static CostCase unfunded(final String name, final Function<Commands, byte[]> command) {
        return CostCase.of(name + "_rejected", INSUFFICIENT_BALANCE, PAUPER, x -> command);
    }

    private static Function<Commands, byte[]> taking(final CostExchange exchange, final long market, final long ticks) {
        exchange.trade(PARTNER, c -> Orders.limit(c, market, Side.SELL, ticks));
        return c -> Orders.limit(c, market, Side.BUY, ticks);
    }

    private static Function<Commands, byte[]> fillOrKill(final long ticks, final long lots) {
        return c -> Orders.limit(c, DEEP, Side.BUY, ticks, lots, TimeInForce.FOK);
    }

    private static Function<Commands, byte[]> amendment(final long orderId) {
        return c -> c.amend(orderId, "", (BID - 1) * STEP, STEP);
    }

    private static Function<Commands, byte[]> replacement(final long orderId) {
        return c -> c.replace(orderId, OrderStatus.NULL_VAL, bid(c));
    }

    private static byte[] oco(final Commands commands) {
        commands.next()
                .newOco()
                .instrumentId(PLAIN)
                .side(Side.SELL)
                .timeInForce(TimeInForce.GTC)
                .quantity(STEP)
                .limitPrice(2 * MIDDLE * STEP)
                .stopPrice(BID * STEP);
        return commands.message();
    }

    private static byte[] list(final Commands commands) {
        return commands.list(
                ListType.OTO, List.of(bid(commands), Orders.limit(commands, PLAIN, Side.SELL, 2 * MIDDLE)));
    }

    private static byte[] quotes(final Commands commands) {
        final TraderCommands.Level[] levels = new TraderCommands.Level[CommandRules.MAX_QUOTES];
        Arrays.setAll(levels, i -> new TraderCommands.Level(Side.BUY, (BID - i) * STEP, STEP));
        return commands.massQuote(PLAIN, 0, SelfTradePrevention.NULL_VAL, levels);
    }

    private static byte[] batch(final Commands commands) {
        final byte[][] orders = new byte[CommandRules.MAX_BATCH_COMMANDS][];
        for (int i = 0; i < orders.length; i++) {
            commands.requestId++;
            orders[i] = bid(commands);
        }
        return commands.batch(orders);
    }
}
