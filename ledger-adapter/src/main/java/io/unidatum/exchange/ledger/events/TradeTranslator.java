package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.BalanceRows;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.EncodingVersionChangedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;

/** Translates trades into trade, order, balance, position and candle rows. Not thread safe. */
final class TradeTranslator extends Translator {
    /** The first encoding version in which the state machine tracks positions. */
    private static final int POSITIONS_SINCE = 2;

    private final InstrumentAssets instruments;
    private final DecMovements dec;
    private boolean countsPositions;

    TradeTranslator(final InstrumentAssets instruments, final DecMovements dec, final boolean countsPositions) {
        this.instruments = instruments;
        this.dec = dec;
        this.countsPositions = countsPositions;
    }

    @Override
    public void onEncodingVersionChanged(final EncodingVersionChangedDecoder event) {
        countsPositions = event.encodingVersion() >= POSITIONS_SINCE;
    }

    @Override
    public void onTrade(final TradeDecoder event) {
        final StartPoint.Assets assets = instruments.of(event.instrumentId(), sequence);
        final long maker = event.makerAccount();
        final long taker = event.takerAccount();
        final long quantity = event.quantity();
        final long notional = event.notional();
        final long makerFee = event.makerFee();
        final long takerFee = event.takerFee();

        batch.trades
                .row()
                .putLong(event.tradeId())
                .putLong(sequence)
                .putLong(event.instrumentId())
                .putLong(event.instrumentSequence())
                .putLong(event.price())
                .putLong(quantity)
                .putLong(notional)
                .putLong(event.makerOrderId())
                .putLong(event.takerOrderId())
                .putLong(maker)
                .putLong(taker)
                .putLong(makerFee)
                .putLong(takerFee)
                .putTime(time)
                .putShort(event.takerSideRaw())
                .putShort(event.kind() == TradeKind.AUCTION ? TradeKind.AUCTION.value() : TradeKind.CONTINUOUS.value())
                .putLongOrNull(event.volume(), TradeDecoder.volumeNullValue());

        batch.candles.trade(
                event.instrumentId(),
                time,
                event.tradeId(),
                event.price(),
                quantity,
                notional,
                event.takerSide() == Side.BUY);

        batch.orders
                .change(event.makerOrderId())
                .touch(sequence, time)
                .fill(quantity, notional, makerFee, statusOf(event.makerLeaves()));
        batch.orders
                .change(event.takerOrderId())
                .touch(sequence, time)
                .fill(quantity, notional, takerFee, statusOf(event.takerLeaves()));

        final int base = assets.base();
        final int quote = assets.quote();
        final BalanceRows balances = batch.balances;
        balances.set(maker, base, event.makerBaseAvailable(), event.makerBaseHeld(), sequence);
        balances.set(maker, quote, event.makerQuoteAvailable(), event.makerQuoteHeld(), sequence);
        balances.set(taker, base, event.takerBaseAvailable(), event.takerBaseHeld(), sequence);
        balances.set(taker, quote, event.takerQuoteAvailable(), event.takerQuoteHeld(), sequence);
        final long fees = Math.addExact(makerFee, takerFee);
        if (fees != 0) {
            balances.add(ReservedAccounts.FEES, quote, fees, sequence);
        }

        final boolean takerBuys = event.takerSideRaw() == Side.BUY.value();
        if (countsPositions) {
            batch.positions.fill(maker, event.instrumentId(), !takerBuys, quantity, notional, sequence);
            batch.positions.fill(taker, event.instrumentId(), takerBuys, quantity, notional, sequence);
        }
        batch.hasDecTrade |= dec.onTrade(sequence, time, event);
    }

    private static int statusOf(final long leaves) {
        return leaves == 0 ? OrderStatus.FILLED.value() : OrderStatus.PARTIALLY_FILLED.value();
    }
}
