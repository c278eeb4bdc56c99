package io.unidatum.exchange.engine.events;

import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putInt;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeEncoder;

/** Writes trades, after both sides have been settled, field by field into the frame: see {@link LittleEndian}. */
public final class TradeEvents {
    /** Length of the block in schema version 0. */
    private static final int TRADE_LENGTH_0 = TradeEncoder.kindEncodingOffset();

    private final JournalFramer framer;

    public TradeEvents(final JournalFramer framer) {
        this.framer = framer;
    }

    public void trade(
            final long tradeId,
            final EngineOrder maker,
            final EngineOrder taker,
            final long price,
            final long quantity,
            final long notional,
            final long makerFee,
            final long takerFee,
            final boolean auction,
            final long volume) {
        final Instrument instrument = maker.instrument;
        final Account makerAccount = maker.account;
        final Account takerAccount = taker.account;
        final int makerBase = makerAccount.find(instrument.base);
        final int makerQuote = makerAccount.find(instrument.quote);
        final int takerBase = takerAccount.find(instrument.base);
        final int takerQuote = takerAccount.find(instrument.quote);
        final int at = begin(auction, volume);
        final byte[] to = framer.bytes();
        putLong(to, at + TradeEncoder.tradeIdEncodingOffset(), tradeId);
        putLong(to, at + TradeEncoder.instrumentSequenceEncodingOffset(), instrument.nextSequence());
        putLong(to, at + TradeEncoder.priceEncodingOffset(), price);
        putLong(to, at + TradeEncoder.quantityEncodingOffset(), quantity);
        putLong(to, at + TradeEncoder.notionalEncodingOffset(), notional);
        putLong(to, at + TradeEncoder.makerOrderIdEncodingOffset(), maker.id);
        putLong(to, at + TradeEncoder.makerAccountEncodingOffset(), makerAccount.id);
        putLong(to, at + TradeEncoder.makerAccountSequenceEncodingOffset(), makerAccount.nextSequence());
        putLong(to, at + TradeEncoder.makerLeavesEncodingOffset(), instrument.quantity(maker.leaves()));
        putLong(to, at + TradeEncoder.makerFeeEncodingOffset(), makerFee);
        putLong(to, at + TradeEncoder.makerBaseAvailableEncodingOffset(), makerAccount.availableAt(makerBase));
        putLong(to, at + TradeEncoder.makerBaseHeldEncodingOffset(), makerAccount.heldAt(makerBase));
        putLong(to, at + TradeEncoder.makerQuoteAvailableEncodingOffset(), makerAccount.availableAt(makerQuote));
        putLong(to, at + TradeEncoder.makerQuoteHeldEncodingOffset(), makerAccount.heldAt(makerQuote));
        putLong(to, at + TradeEncoder.takerOrderIdEncodingOffset(), taker.id);
        putLong(to, at + TradeEncoder.takerAccountEncodingOffset(), takerAccount.id);
        putLong(to, at + TradeEncoder.takerAccountSequenceEncodingOffset(), takerAccount.nextSequence());
        putLong(to, at + TradeEncoder.takerLeavesEncodingOffset(), instrument.quantity(taker.leaves()));
        putLong(to, at + TradeEncoder.takerFeeEncodingOffset(), takerFee);
        putLong(to, at + TradeEncoder.takerBaseAvailableEncodingOffset(), takerAccount.availableAt(takerBase));
        putLong(to, at + TradeEncoder.takerBaseHeldEncodingOffset(), takerAccount.heldAt(takerBase));
        putLong(to, at + TradeEncoder.takerQuoteAvailableEncodingOffset(), takerAccount.availableAt(takerQuote));
        putLong(to, at + TradeEncoder.takerQuoteHeldEncodingOffset(), takerAccount.heldAt(takerQuote));
        putInt(to, at + TradeEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + TradeEncoder.takerSideEncodingOffset(), taker.sideCode());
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
