package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeDecoder;

/** Applies trades to the view, updating both orders, both accounts' balances and positions, and the last price. */
final class TradeEventApplier {
    private final ViewChanges changes;
    private final ViewState state;

    TradeEventApplier(final ViewChanges changes) {
        this.changes = changes;
        this.state = changes.state;
    }

    void onTrade(final TradeDecoder trade) {
        final InstrumentView traded = changes.instrument(trade.instrumentId());
        state.trailing.onTrade(trade);
        final Side takerSide = trade.takerSide();
        final Side makerSide = takerSide == Side.BUY ? Side.SELL : Side.BUY;
        onFill(
                trade,
                trade.makerOrderId(),
                trade.makerAccount(),
                makerSide,
                true,
                trade.makerFee(),
                trade.makerLeaves());
        onFill(
                trade,
                trade.takerOrderId(),
                trade.takerAccount(),
                takerSide,
                false,
                trade.takerFee(),
                trade.takerLeaves());
        if (trade.volume() > 0) {
            final long day = TradingVolume.day(changes.time);
            state.accountOf(trade.makerAccount()).traded(day, trade.volume());
            state.accountOf(trade.takerAccount()).traded(day, trade.volume());
        }
        if (traded != null) {
            traded.lastPrice(trade.price());
            final int base = traded.baseAsset();
            final int quote = traded.quoteAsset();
            changes.setBalance(trade.makerAccount(), base, trade.makerBaseAvailable(), trade.makerBaseHeld());
            changes.setBalance(trade.makerAccount(), quote, trade.makerQuoteAvailable(), trade.makerQuoteHeld());
            changes.setBalance(trade.takerAccount(), base, trade.takerBaseAvailable(), trade.takerBaseHeld());
            changes.setBalance(trade.takerAccount(), quote, trade.takerQuoteAvailable(), trade.takerQuoteHeld());
            final long fees = trade.makerFee() + trade.takerFee();
            if (fees != 0) {
                final BalanceView earned =
                        state.accountOf(ReservedAccounts.FEES).balance(quote);
                final long available = earned == null ? 0 : earned.available();
                changes.setBalance(ReservedAccounts.FEES, quote, available + fees, earned == null ? 0 : earned.held());
            }
        }
    }

    private void onFill(
            final TradeDecoder trade,
            final long orderId,
            final long accountId,
            final Side side,
            final boolean isMaker,
            final long fee,
            final long leaves) {
        final int instrumentId = (int) trade.instrumentId();
        final FillView fill = new FillView(
                trade.tradeId(),
                orderId,
                accountId,
                instrumentId,
                side,
                isMaker,
                trade.kind() == TradeKind.AUCTION,
                trade.price(),
                trade.quantity(),
                trade.notional(),
                fee,
                changes.time,
                changes.sequence);
        final AccountView account = state.accountOf(accountId);
        account.fillSequence(changes.sequence);
        if (state.countsPositions()) {
            state.changePosition(
                    account,
                    instrumentId,
                    position -> position.fill(side == Side.BUY, fill.quantity(), fill.notional()));
        }
        final OrderView order = state.orders.get(orderId);
        if (order != null) {
            order.fill(fill, leaves);
            state.addFill(order, fill);
            order.touched(changes.time, changes.sequence);
            if (leaves == 0) {
                state.close(order);
            }
            changes.listener.onFill(order, fill);
            changes.listener.onOrder(order);
        }
    }
}
