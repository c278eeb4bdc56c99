package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.book.BookPools;
import io.unidatum.exchange.book.IndexedListener;
import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.state.assets.Asset;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/** All instruments, by id. */
public final class InstrumentRegistry {
    /** Ids below this, which operators normally choose, index directly into an array. */
    private static final int DIRECT_IDS = 1 << 12;

    public final ReferencePrices references = new ReferencePrices();

    private final Instrument[] direct = new Instrument[DIRECT_IDS];
    final BookPools bookPools = new BookPools();
    private final Long2ObjectHashMap<Instrument> byId = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Instrument> byAssets = new Long2ObjectHashMap<>();
    private final TreeMap<Long, Instrument> sorted = new TreeMap<>();
    private final Set<String> joinedSymbols = new HashSet<>();
    private Instrument[] bySlot = new Instrument[1];

    public Instrument get(final long id) {
        return id >= 0 && id < DIRECT_IDS ? direct[(int) id] : byId.get(id);
    }

    Instrument inSlot(final int slot) {
        return bySlot[slot];
    }

    /** The last price of one asset in another; 0 if there is no such instrument, or it has never traded. */
    public long lastPrice(final int baseAsset, final int quoteAsset) {
        final Instrument instrument = byAssets.get(key(baseAsset, quoteAsset));
        return instrument == null ? 0 : instrument.lastPrice();
    }

    public int size() {
        return byId.size();
    }

    public boolean isFull() {
        return byId.size() >= EngineLimits.MAX_INSTRUMENTS;
    }

    public boolean hasSymbol(final DirectBuffer symbol) {
        for (final Instrument instrument : sorted.values()) {
            if (instrument.symbol.equals(symbol)) {
                return true;
            }
        }
        return false;
    }

    /** Whether any instrument has this {@link #joinedSymbol}. */
    public boolean hasJoinedSymbol(final String joined) {
        return joinedSymbols.contains(joined);
    }

    /** Returns a symbol without its slash, as Binance's API and FIX write it. */
    public static String joinedSymbol(final Asset base, final Asset quote) {
        return Ascii.name(base.name) + Ascii.name(quote.name);
    }

    public Instrument create(final InstrumentTerms terms, final OrderRecords orders, final IndexedListener listener) {
        final Instrument instrument = new Instrument(terms, byId.size(), orders, listener, bookPools, references);
        references.track(instrument);
        if (instrument.slot == bySlot.length) {
            bySlot = Arrays.copyOf(bySlot, 2 * bySlot.length);
        }
        bySlot[instrument.slot] = instrument;
        byId.put(instrument.id, instrument);
        if (instrument.id < DIRECT_IDS) {
            direct[(int) instrument.id] = instrument;
        }
        byAssets.put(key(instrument.base.id, instrument.quote.id), instrument);
        sorted.put(instrument.id, instrument);
        joinedSymbols.add(joinedSymbol(instrument.base, instrument.quote));
        return instrument;
    }

    /** All instruments by ascending id. */
    public Collection<Instrument> sorted() {
        return sorted.values();
    }

    private static long key(final int baseAsset, final int quoteAsset) {
        return (long) baseAsset << Integer.SIZE | quoteAsset;
    }
}
