package io.unidatum.exchange.engine.events;

import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putInt;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.Balances;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OrderRecords;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeEncoder;

/** Writes trades, after both sides have been settled, field by field into the frame: see {@link LittleEndian}. */
public final class TradeEvents {
    /** Length of the block in schema version 0. */
    private static final int TRADE_LENGTH_0 = TradeEncoder.kindEncodingOffset();

    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final Balances balances;
    private final JournalFramer framer;

    public TradeEvents(final ExchangeState state, final JournalFramer framer) {
        this.orders = state.orders;
        this.accounts = state.accounts;
        this.balances = state.balances;
        this.framer = framer;
    }

    public void trade(
            final long tradeId,
            final int maker,
            final int taker,
            final long price,
            final long quantity,
            final long notional,
            final long makerFee,
            final long takerFee,
            final boolean auction,
            final long volume) {
        final Instrument instrument = orders.instrument(maker);
        final int makerAccount = orders.account(maker);
        final int takerAccount = orders.account(taker);
        final int makerBase = balances.find(makerAccount, instrument.base);
        final int makerQuote = balances.find(makerAccount, instrument.quote);
        final int takerBase = balances.find(takerAccount, instrument.base);
        final int takerQuote = balances.find(takerAccount, instrument.quote);
        final int at = begin(auction, volume);
        final byte[] to = framer.bytes();
        putLong(to, at + TradeEncoder.tradeIdEncodingOffset(), tradeId);
        putLong(to, at + TradeEncoder.instrumentSequenceEncodingOffset(), instrument.nextSequence());
        putLong(to, at + TradeEncoder.priceEncodingOffset(), price);
        putLong(to, at + TradeEncoder.quantityEncodingOffset(), quantity);
        putLong(to, at + TradeEncoder.notionalEncodingOffset(), notional);
        putLong(to, at + TradeEncoder.makerOrderIdEncodingOffset(), orders.id(maker));
        putLong(to, at + TradeEncoder.makerAccountEncodingOffset(), accounts.id(makerAccount));
        putLong(to, at + TradeEncoder.makerAccountSequenceEncodingOffset(), accounts.nextSequence(makerAccount));
        putLong(to, at + TradeEncoder.makerLeavesEncodingOffset(), instrument.quantity(orders.leaves(maker)));
        putLong(to, at + TradeEncoder.makerFeeEncodingOffset(), makerFee);
        putLong(to, at + TradeEncoder.makerBaseAvailableEncodingOffset(), balances.availableAt(makerBase));
        putLong(to, at + TradeEncoder.makerBaseHeldEncodingOffset(), balances.heldAt(makerBase));
        putLong(to, at + TradeEncoder.makerQuoteAvailableEncodingOffset(), balances.availableAt(makerQuote));
        putLong(to, at + TradeEncoder.makerQuoteHeldEncodingOffset(), balances.heldAt(makerQuote));
        putLong(to, at + TradeEncoder.takerOrderIdEncodingOffset(), orders.id(taker));
        putLong(to, at + TradeEncoder.takerAccountEncodingOffset(), accounts.id(takerAccount));
        putLong(to, at + TradeEncoder.takerAccountSequenceEncodingOffset(), accounts.nextSequence(takerAccount));
        putLong(to, at + TradeEncoder.takerLeavesEncodingOffset(), instrument.quantity(orders.leaves(taker)));
        putLong(to, at + TradeEncoder.takerFeeEncodingOffset(), takerFee);
        putLong(to, at + TradeEncoder.takerBaseAvailableEncodingOffset(), balances.availableAt(takerBase));
        putLong(to, at + TradeEncoder.takerBaseHeldEncodingOffset(), balances.heldAt(takerBase));
        putLong(to, at + TradeEncoder.takerQuoteAvailableEncodingOffset(), balances.availableAt(takerQuote));
        putLong(to, at + TradeEncoder.takerQuoteHeldEncodingOffset(), balances.heldAt(takerQuote));
        putInt(to, at + TradeEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + TradeEncoder.takerSideEncodingOffset(), orders.sideCode(taker));
        if (auction || volume != 0) {
            putByte(
                    to,
                    at + TradeEncoder.kindEncodingOffset(),
                    (auction ? TradeKind.AUCTION : TradeKind.CONTINUOUS).value());
        }
        if (volume != 0) {
            putLong(to, at + TradeEncoder.volumeEncodingOffset(), volume);
        }
    }

    /** Reserves the shortest block that has all the fields this trade needs. */
    private int begin(final boolean auction, final long volume) {
        if (volume != 0) {
            return framer.event(TradeEncoder.TEMPLATE_ID, TradeEncoder.BLOCK_LENGTH, JournalFramer.VERSION_5);
        }
        return auction
                ? framer.event(TradeEncoder.TEMPLATE_ID, TradeEncoder.volumeEncodingOffset(), JournalFramer.VERSION_1)
                : framer.event(TradeEncoder.TEMPLATE_ID, TRADE_LENGTH_0);
    }
}
