package io.unidatum.exchange.benchmarks.engine;

import exchange.core2.collections.objpool.ObjectsPool;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.InitialStateConfiguration;
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration;
import exchange.core2.core.common.config.ReportsQueriesConfiguration;
import exchange.core2.core.orderbook.IOrderBook;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.orderbook.OrderBookEventsHelper;
import exchange.core2.core.processors.RiskEngine;
import exchange.core2.core.processors.SharedPool;
import io.unidatum.exchange.benchmarks.Spread;

/**
 * Plays a cycle of one market on exchange-core's risk engine and direct order book: it holds funds, matches, settles
 * and charges fees. Its pipeline's three stages run in turn on one thread, as our state machine does.
 *
 * <p>It has much less to do. Commands reach it decoded, and its events are objects that are not read. It has no
 * protection against retries, no authorisation, client order ids, self-trade prevention or limits, and no encoded and
 * hashed journal or responses. It cannot raise an order's quantity, so such an amendment is a cancel and a new order.
 */
final class ExchangeCorePeer {
    private static final int SYMBOL = 1;
    private static final long FUNDS = 1L << 50;
    private static final int WARMUPS = 2;

    /** Its self-trades and their consequences may change the number of trades by this share. */
    private static final double TOLERANCE = 0.02;

    private final OrderCommand command = new OrderCommand();
    private final CpuTime time = new CpuTime();
    private final OrderCycle cycle;
    private final PeerCommands commands;
    private final RiskEngine risk;
    private final IOrderBook book;

    /** The quantity of each order in lots, including what is filled. */
    private final int[] totals;

    private long trades;

    ExchangeCorePeer(final Shape shape, final OrderCycle cycle) {
        this.cycle = cycle;
        commands = new PeerCommands(cycle);
        totals = new int[cycle.size() + 1];
        final CoreSymbolSpecification market = CoreSymbolSpecification.builder()
                .symbolId(SYMBOL)
                .type(SymbolType.CURRENCY_EXCHANGE_PAIR)
                .baseCurrency(Opening.FIRST_BASE)
                .quoteCurrency(Opening.QUOTE)
                .baseScaleK(1)
                .quoteScaleK(1_000)
                .makerFee(1)
                .takerFee(2)
                .build();
        // The configurations of the pipeline and of its journal are not read, and need libraries that we do not ship.
        final ExchangeConfiguration configuration = new ExchangeConfiguration(
                OrdersProcessingConfiguration.DEFAULT,
                null,
                InitialStateConfiguration.cleanStart("bench"),
                ReportsQueriesConfiguration.DEFAULT,
                LoggingConfiguration.DEFAULT,
                null);
        risk = new RiskEngine(0, 1, null, SharedPool.createTestSharedPool(), configuration);
        risk.getSymbolSpecificationProvider().addSymbol(market);
        for (long user = Opening.FIRST_ACCOUNT; user < Opening.FIRST_ACCOUNT + shape.accounts(); user++) {
            risk.getUserProfileService().addEmptyUserProfile(user);
            risk.getUserProfileService().balanceAdjustment(user, Opening.QUOTE, FUNDS, 1);
            risk.getUserProfileService().balanceAdjustment(user, Opening.FIRST_BASE, FUNDS, 2);
        }
        book = new OrderBookDirectImpl(
                market,
                ObjectsPool.createDefaultTestPool(),
                OrderBookEventsHelper.NON_POOLED_EVENTS_HELPER,
                LoggingConfiguration.DEFAULT);
        command.symbol = SYMBOL;
    }

    /**
     * Returns the median of the turns' accepted commands per second of the thread's CPU time.
     *
     * @throws IllegalStateException if it does not make nearly the same number of trades as our state machine.
     */
    double commandsPerSecond(final int commandsPerTurn, final int turns) {
        final Spread rates = new Spread(turns);
        for (int turn = -WARMUPS; turn < turns; turn++) {
            long accepted = 0;
            long cpu = 0;
            for (int i = Math.max(1, commandsPerTurn / (cycle.to - cycle.from)); i > 0; i--) {
                play(0, cycle.from);
                trades = 0;
                time.start();
                accepted += play(cycle.from, cycle.to);
                time.stop();
                cpu += time.cpu();
                if (Math.abs(trades - cycle.trades) > TOLERANCE * cycle.trades) {
                    throw new IllegalStateException("exchange-core made " + trades + " trades, and we " + cycle.trades);
                }
                cancelAll();
            }
            if (turn >= 0) {
                rates.add(1e9 * accepted / cpu);
            }
        }
        return rates.median();
    }

    /** Returns the number of accepted commands. */
    private int play(final int from, final int to) {
        int accepted = 0;
        for (int i = from; i < to; i++) {
            command.uid = commands.accounts[i];
            command.orderId = commands.orders[i];
            final boolean isAccepted =
                    switch (commands.kinds[i]) {
                        case GTC -> place(i, OrderType.GTC);
                        case IOC -> place(i, OrderType.IOC);
                        case CANCEL -> execute(OrderCommandType.CANCEL_ORDER);
                        case REDUCE -> reduce(i);
                        case REPLACE -> replace(i);
                    };
            accepted += isAccepted ? 1 : 0;
        }
        return accepted;
    }

    private boolean place(final int index, final OrderType type) {
        totals[commands.orders[index]] = commands.lots[index];
        command.action = commands.isBuy[index] ? OrderAction.BID : OrderAction.ASK;
        return place(type, commands.ticks[index], commands.lots[index]);
    }

    private boolean place(final OrderType type, final long price, final long size) {
        command.orderType = type;
        command.price = price;
        command.reserveBidPrice = price;
        command.size = size;
        return execute(OrderCommandType.PLACE_ORDER);
    }

    private boolean reduce(final int index) {
        command.size = totals[commands.orders[index]] - commands.lots[index];
        totals[commands.orders[index]] = commands.lots[index];
        return execute(OrderCommandType.REDUCE_ORDER);
    }

    /** The cancel leaves the order's side and its open quantity in the command. */
    private boolean replace(final int index) {
        if (!execute(OrderCommandType.CANCEL_ORDER)) {
            return false;
        }
        final long filled = totals[commands.orders[index]] - command.matcherEvent.size;
        totals[commands.orders[index]] = commands.lots[index];
        return commands.lots[index] > filled
                && place(OrderType.GTC, commands.ticks[index], commands.lots[index] - filled);
    }

    private void cancelAll() {
        for (int i = 0; i < cycle.to; i++) {
            if (commands.kinds[i] == PeerCommands.Kind.GTC) {
                command.uid = commands.accounts[i];
                command.orderId = commands.orders[i];
                execute(OrderCommandType.CANCEL_ORDER);
            }
        }
    }

    private boolean execute(final OrderCommandType type) {
        command.command = type;
        command.matcherEvent = null;
        command.resultCode = CommandResultCode.NEW;
        risk.preProcessCommand(0, command);
        command.resultCode = IOrderBook.processCommand(book, command);
        risk.handlerRiskRelease(0, command);
        for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
            trades += event.eventType == MatcherEventType.TRADE ? 1 : 0;
        }
        return command.resultCode == CommandResultCode.SUCCESS;
    }
}
