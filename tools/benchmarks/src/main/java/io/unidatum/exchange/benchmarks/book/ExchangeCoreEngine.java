package io.unidatum.exchange.benchmarks.book;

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
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.orderbook.IOrderBook;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.orderbook.OrderBookEventsHelper;

/**
 * exchange-core's direct order book, configured as in its own performance tests: a futures symbol, the default test
 * pool, unpooled events (the only kind in this version) and a single reused command object.
 */
final class ExchangeCoreEngine implements BookEngine {
    private static final int SYMBOL = 5991;

    private final IOrderBook book = new OrderBookDirectImpl(
            CoreSymbolSpecification.builder()
                    .symbolId(SYMBOL)
                    .type(SymbolType.FUTURES_CONTRACT)
                    .baseCurrency(978)
                    .quoteCurrency(840)
                    .baseScaleK(1)
                    .quoteScaleK(1)
                    .marginBuy(2200)
                    .marginSell(3210)
                    .takerFee(0)
                    .makerFee(0)
                    .build(),
            ObjectsPool.createDefaultTestPool(),
            OrderBookEventsHelper.NON_POOLED_EVENTS_HELPER,
            LoggingConfiguration.DEFAULT);
    private final OrderCommand command = new OrderCommand();

    @Override
    public String name() {
        return "exchange-core";
    }

    @Override
    public void run(final BookFlow flow, final int from, final int to, final Reports reports) {
        final long[] words = flow.words();
        for (int at = from * BookFlow.STRIDE, end = to * BookFlow.STRIDE; at < end; at += BookFlow.STRIDE) {
            final long head = words[at];
            command.orderId = words[at + 1];
            command.price = words[at + 2];
            command.reserveBidPrice = command.price;
            command.size = words[at + 3];
            command.uid = BookFlow.user(head);
            command.resultCode = CommandResultCode.VALID_FOR_MATCHING_ENGINE;
            reports.message(at / BookFlow.STRIDE, head);
            switch (BookFlow.kind(head)) {
                case BookFlow.NEW_GTC, BookFlow.NEW_IOC -> {
                    reports.accepted(command.orderId, command.price, command.size);
                    place(
                            BookFlow.kind(head) == BookFlow.NEW_GTC ? OrderType.GTC : OrderType.IOC,
                            BookFlow.isSell(head),
                            reports);
                }
                case BookFlow.CANCEL -> process(OrderCommandType.CANCEL_ORDER, reports);
                case BookFlow.REDUCE -> process(OrderCommandType.REDUCE_ORDER, reports);
                case BookFlow.MOVE -> process(OrderCommandType.MOVE_ORDER, reports);
                default -> replace(BookFlow.isSell(head), reports);
            }
        }
    }

    @Override
    public void sweep(final boolean sell, final long orderId, final Reports reports) {
        command.orderId = orderId;
        command.price = sell ? 1 : Long.MAX_VALUE;
        command.reserveBidPrice = command.price;
        command.size = Long.MAX_VALUE;
        command.uid = Integer.MAX_VALUE;
        command.resultCode = CommandResultCode.VALID_FOR_MATCHING_ENGINE;
        place(OrderType.IOC, sell, reports);
    }

    /** Replaces an order by cancelling it and placing a new one, because exchange-core cannot increase its size. */
    private void replace(final boolean sell, final Reports reports) {
        if (book.cancelOrder(command) == CommandResultCode.SUCCESS) {
            command.matcherEvent = null;
            reports.replaced(command.orderId, command.price, command.size);
            place(OrderType.GTC, sell, reports);
        } else {
            reports.rejected(command.orderId);
        }
    }

    private void place(final OrderType type, final boolean sell, final Reports reports) {
        command.orderType = type;
        command.action = sell ? OrderAction.ASK : OrderAction.BID;
        process(OrderCommandType.PLACE_ORDER, reports);
    }

    private void process(final OrderCommandType type, final Reports reports) {
        command.command = type;
        if (IOrderBook.processCommand(book, command) != CommandResultCode.SUCCESS) {
            reports.rejected(command.orderId);
        }
        for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
            if (event.eventType == MatcherEventType.TRADE) {
                reports.traded(event.matchedOrderId, command.orderId, event.price, event.size);
            } else if (event.activeOrderCompleted) {
                reports.cancelled(command.orderId, command.action == OrderAction.ASK, event.price);
            }
        }
        command.matcherEvent = null;
    }
}
