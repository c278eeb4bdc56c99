package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.matching.OverdueRemoval;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;

/**
 * Removes the overdue orders that the checks of an order command would read. The checks read the order that the command
 * changes, and the top of the book up to each of the command's prices. The command's fields have not been validated
 * yet.
 */
public final class CommandReach {
    private final NewOrderDecoder newOrder = new NewOrderDecoder();
    private final AmendOrderDecoder amend = new AmendOrderDecoder();

    private final NewOcoDecoder oco = new NewOcoDecoder();
    private final MassQuoteDecoder quote = new MassQuoteDecoder();

    private final ExchangeState state;
    private final OrderRecords orders;
    private final OverdueRemoval removal;

    public CommandReach(final ExchangeState state, final OverdueRemoval removal) {
        this.state = state;
        this.orders = state.orders;
        this.removal = removal;
    }

    public void clear(final Command command, final int account) {
        switch (command.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID ->
                clearFor(account, newOrder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), 0));
            case NewOrderListDecoder.TEMPLATE_ID -> clearForGroup(command, account);
            case ReplaceOrderDecoder.TEMPLATE_ID -> clearForReplacement(command, account);
            case AmendOrderDecoder.TEMPLATE_ID -> clearForAmendment(command, account);
            case NewOcoDecoder.TEMPLATE_ID -> {
                oco.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
                clearUpTo(account, oco.instrumentId(), oco.side(), oco.limitPrice());
            }
            case MassQuoteDecoder.TEMPLATE_ID -> clearForQuotes(command, account);
            default -> {
                // No other command reads the book.
            }
        }
    }

    private void clearForReplacement(final Command command, final int account) {
        survivor(command, account);
        clearForGroup(command, account);
    }

    private void clearForAmendment(final Command command, final int account) {
        amend.wrap(command.buffer(), command.blockOffset(), command.blockLength(), 0);
        final int order = survivor(command, account);
        if (order != NO_ORDER) {
            clearUpTo(
                    account, orders.instrument(order).id, orders.isBuy(order) ? Side.BUY : Side.SELL, amend.newPrice());
        }
    }

    private void clearForQuotes(final Command command, final int account) {
        quote.wrap(command.buffer(), command.blockOffset(), command.blockLength(), MassQuoteDecoder.SCHEMA_VERSION);
        final MassQuoteDecoder.QuotesDecoder levels = quote.quotes();
        while (levels.hasNext()) {
            levels.next();
            clearUpTo(account, quote.instrumentId(), levels.side(), levels.price());
        }
    }

    private void clearForGroup(final Command command, final int account) {
        for (int i = 0; i < command.tailWord(1); i++) {
            clearFor(account, OrderDraft.wrapGroupEntry(newOrder, command, i));
        }
    }

    /** Returns the order that a command names, or NO_ORDER if it is unknown or was overdue. */
    private int survivor(final Command command, final int account) {
        final int order = state.openOrders.named(account, command.order());
        return order == NO_ORDER || removal.remove(order) ? NO_ORDER : order;
    }

    private void clearFor(final int account, final NewOrderDecoder order) {
        final long anyPrice = OverdueRemoval.anyPrice(bookSide(order.side()));
        final long limit = order.orderType() == OrderType.MARKET ? anyPrice : order.price();
        clearUpTo(account, order.instrumentId(), order.side(), limit);
    }

    private void clearUpTo(final int account, final long instrumentId, final Side side, final long limit) {
        final Instrument instrument = state.instruments.get(instrumentId);
        if (instrument != null && limit > 0 && (side == Side.BUY || side == Side.SELL)) {
            removal.clearTop(instrument, account, bookSide(side), limit);
        }
    }

    private static BookSide bookSide(final Side side) {
        return side == Side.BUY ? BookSide.BUY : BookSide.SELL;
    }
}
