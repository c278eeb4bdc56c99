package io.unidatum.exchange.benchmarks.cost;

import static io.unidatum.exchange.benchmarks.cost.CostCase.accepted;
import static io.unidatum.exchange.benchmarks.cost.CostCase.rejected;
import static io.unidatum.exchange.benchmarks.cost.CostExchange.SECOND;
import static io.unidatum.exchange.benchmarks.cost.Crowd.CALLER;
import static io.unidatum.exchange.benchmarks.cost.Crowd.MAKER;
import static io.unidatum.exchange.benchmarks.cost.Crowd.PLAIN;
import static io.unidatum.exchange.sbe.order.RejectReason.INVALID_DURATION;
import static io.unidatum.exchange.sbe.order.RejectReason.NONE;
import static io.unidatum.exchange.sbe.order.RejectReason.UNKNOWN_INSTRUMENT;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.state.requests.Sender;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.collections.MutableLong;

/** The cases of the commands that reduce risk, and of the timers that customers arm. */
final class RiskCases {
    private static final long NO_MARKET = 1 << 20;
    private static final long IDLE_NS = EngineLimits.MAX_VALID_UNTIL_AHEAD_NS + SECOND;
    private static final long ABANDONED_NS = TimeUnit.HOURS.toNanos(2);

    private RiskCases() {}

    static List<CostCase> cancels(final int encoding) {
        return List.of(
                accepted("cancel", x -> {
                    final long orderId = x.trade(CALLER, OrderCases::bid);
                    return c -> c.cancel(orderId, "");
                }),
                rejected("cancel", RejectReason.UNKNOWN_ORDER, c -> c.cancel(0, "unknown")),
                withOrder("mass_cancel", c -> c.massCancel(PLAIN, Side.BUY)),
                rejected("mass_cancel", UNKNOWN_INSTRUMENT, c -> c.massCancel(NO_MARKET, Side.BUY)),
                CostCase.of("mass_cancel_beside_own_orders", NONE, MAKER, x -> c -> c.massCancel(PLAIN, Side.BUY)),
                lateMassCancel(encoding),
                withOrder("firm_mass_cancel", c -> c.firmMassCancel(0, Side.NULL_VAL)),
                rejected("firm_mass_cancel", UNKNOWN_INSTRUMENT, c -> c.firmMassCancel(NO_MARKET, Side.BUY)),
                accepted("empty_quote", x -> c -> c.massQuote(PLAIN, 0, SelfTradePrevention.NULL_VAL)),
                withOrder("kill_switch", c -> c.killSwitch("cost"))
                        .then(x -> x.operate(CALLER, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 0, "cost"))),
                rejected("kill_switch", RejectReason.INVALID_NAME, c -> c.killSwitch("\n")),
                accepted("dead_man_timer", x -> c -> c.setDeadManTimer(SECOND)),
                rejected("dead_man_timer", INVALID_DURATION, c -> c.setDeadManTimer(1)),
                accepted("firm_dead_man_timer", x -> c -> c.setFirmDeadManTimer(SECOND)),
                rejected("firm_dead_man_timer", INVALID_DURATION, c -> c.setFirmDeadManTimer(1)),
                accepted("connection_opened", x -> c -> Orders.connection(c, ConnectionState.OPEN))
                        .then(x -> x.trade(CALLER, c -> Orders.connection(c, ConnectionState.CLOSED))),
                CostCase.of("connection_closed_beside_own_orders", NONE, MAKER, x -> {
                    x.trade(MAKER, c -> Orders.connection(c, ConnectionState.OPEN));
                    return c -> Orders.connection(c, ConnectionState.CLOSED);
                }),
                rejected(
                        "connection",
                        RejectReason.UNKNOWN_CONNECTION,
                        c -> Orders.connection(c, ConnectionState.LOST)));
    }

    /** These cases let so much time pass that the request store empties, so they come last. */
    static List<CostCase> timers() {
        return List.of(
                due("dead_man_timer_due", x -> {
                    x.trade(CALLER, OrderCases::bid);
                    x.trade(CALLER, c -> c.setDeadManTimer(SECOND));
                }),
                due("grace_period_due", x -> {
                    x.trade(CALLER, c -> Orders.connection(c, ConnectionState.OPEN));
                    x.trade(CALLER, c -> Orders.connection(c, ConnectionState.LOST));
                }),
                due(
                        "expiry_due",
                        x -> x.trade(
                                CALLER,
                                c -> Orders.with(OrderCases.bid(c), order -> order.timeInForce(TimeInForce.GTD)
                                        .expireTime(x.now() + SECOND)))),
                openingAmongIdleSenders(),
                accepted("open_sender_evicting_own", x -> {
                    x.pass(IDLE_NS);
                    // The first command after a pause also sweeps the request store, whoever sends it.
                    x.execute(x.request(EngineFixture.GATEWAY, CALLER, Commands::timeQuery));
                    return c -> c.openSender(CommandRules.MAX_FIRM_WINDOW);
                }),
                rejected("open_sender", RejectReason.OVERLOADED, c -> c.openSender(Sender.MIN_WINDOW)));
    }

    /** Opens senders for sixteen firms in turn. In a full exchange, each evicts an abandoned one of another firm. */
    private static CostCase openingAmongIdleSenders() {
        final MutableLong opened = new MutableLong();
        return new CostCase(
                "open_sender",
                NONE,
                x -> {
                    x.pass(opened.get() == 0 ? ABANDONED_NS : 0);
                    final long account = Crowd.FIRST + opened.getAndIncrement() % 16;
                    return x.request(EngineFixture.GATEWAY, account, c -> c.openSender(Sender.MIN_WINDOW));
                },
                x -> {});
    }

    /** A mass cancel that is older than all of its account's orders, and therefore spares them. */
    private static CostCase lateMassCancel(final int encoding) {
        final RejectReason expected = encoding < EncodingVersions.DEADLINES ? RejectReason.EXPIRED_COMMAND : NONE;
        return CostCase.of("late_mass_cancel_beside_own_orders", expected, MAKER, x -> c -> {
            c.validUntil = ValidUntil.window(TimeUnit.NANOSECONDS.toMillis(EngineFixture.START) - 60_000, 1, true);
            return c.massCancel(0, Side.NULL_VAL);
        });
    }

    private static CostCase withOrder(final String name, final Function<Commands, byte[]> command) {
        return accepted(name, x -> {
            x.trade(CALLER, OrderCases::bid);
            return command;
        });
    }

    /** Times a query of the cluster's time, before which a timer of one second fires. */
    private static CostCase due(final String name, final Consumer<CostExchange> arming) {
        return accepted(name, x -> {
            arming.accept(x);
            x.pass(SECOND);
            return Commands::timeQuery;
        });
    }
}
