package io.unidatum.exchange.engine.events;

import static io.unidatum.exchange.engine.events.Words.at;
import static io.unidatum.exchange.engine.events.Words.rest;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.protocol.MessagePacker;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeEncoder;

/** Writes trades, after both sides have been settled, as pairs of words; see {@link OrderEvents}. */
public final class TradeEvents {
    /** Length of the block in schema version 0. */
    private static final int TRADE_LENGTH_0 = TradeEncoder.kindEncodingOffset();

    /** Length of the block in schema version 1. */
    private static final int TRADE_LENGTH_1 = TradeEncoder.volumeEncodingOffset();

    /** The byte of a word at which the volume begins. */
    private static final int VOLUME_AT = TRADE_LENGTH_1 % Long.BYTES;

    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final JournalFramer framer;

    public TradeEvents(final ExchangeState state, final JournalFramer framer) {
        this.orders = state.orders;
        this.accounts = state.accounts;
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
        final MessagePacker to = begin(tradeId, auction, volume);
        to.put(1, instrument.nextSequence(), price);
        to.put(2, quantity, notional);
        final long makerQuoteHeld = putMaker(to, maker, instrument, makerFee);

        final int account = orders.account(taker);
        final int base = accounts.balance(account, instrument.baseSlot);
        final int quote = accounts.balance(account, instrument.quoteSlot);
        to.put(7, makerQuoteHeld, orders.id(taker));
        to.put(8, accounts.id(account), accounts.nextSequence(account));
        to.put(9, instrument.quantity(orders.leaves(taker)), takerFee);
        to.put(10, accounts.availableAt(base), accounts.heldAt(base));
        to.put(11, accounts.availableAt(quote), accounts.heldAt(quote));

        final long kind = auction ? TradeKind.AUCTION.value() : volume != 0 ? TradeKind.CONTINUOUS.value() : 0;
        final long codes = instrument.id | at(4, orders.sideCode(taker)) | at(5, kind);
        to.put(12, codes | at(VOLUME_AT, volume), rest(VOLUME_AT, volume));
    }

    /** Begins the shortest block that has all the fields this trade needs. */
    private MessagePacker begin(final long tradeId, final boolean auction, final long volume) {
        if (volume != 0) {
            return framer.event(TradeEncoder.TEMPLATE_ID, TradeEncoder.BLOCK_LENGTH, JournalFramer.VERSION_5, tradeId);
        }
        return auction
                ? framer.event(TradeEncoder.TEMPLATE_ID, TRADE_LENGTH_1, JournalFramer.VERSION_1, tradeId)
                : framer.event(TradeEncoder.TEMPLATE_ID, TRADE_LENGTH_0, JournalFramer.VERSION_0, tradeId);
    }

    /** Writes the maker's fields, and returns the last of them, which shares its pair with the taker's first. */
    private long putMaker(final MessagePacker to, final int maker, final Instrument instrument, final long fee) {
        final int account = orders.account(maker);
        final int base = accounts.balance(account, instrument.baseSlot);
        final int quote = accounts.balance(account, instrument.quoteSlot);

        to.put(3, orders.id(maker), accounts.id(account));
        to.put(4, accounts.nextSequence(account), instrument.quantity(orders.leaves(maker)));
        to.put(5, fee, accounts.availableAt(base));
        to.put(6, accounts.heldAt(base), accounts.availableAt(quote));
        return accounts.heldAt(quote);
    }
}
