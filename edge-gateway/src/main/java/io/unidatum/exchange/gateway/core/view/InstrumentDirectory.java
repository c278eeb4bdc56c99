package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.KnownNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The instruments as of the last journal event. Replaced atomically by the read model's thread; readable from any
 * thread.
 */
public final class InstrumentDirectory {
    private static final int MAX_SYMBOL_LENGTH = 24;

    private volatile BooleanSupplier isComplete = () -> true;
    private volatile Contents contents =
            new Contents(List.of(), Map.of(), new Int2ObjectHashMap<>(), new Int2ObjectHashMap<>());

    private record Contents(
            List<Instrument> all,
            Map<String, Instrument> byName,
            Int2ObjectHashMap<Instrument> byId,
            Int2ObjectHashMap<AtomicLong> lastPrices) {}

    /**
     * Sets the test for whether the directory is up to date. Until it passes, a missing entry may still exist in the
     * cluster.
     */
    public void completeWhen(final BooleanSupplier caughtUp) {
        isComplete = caughtUp;
    }

    /** Replaces all instruments, preserving their last prices. */
    public void replace(final Collection<Instrument> instruments) {
        final Map<String, Instrument> byName = new HashMap<>();
        final Int2ObjectHashMap<Instrument> byId = new Int2ObjectHashMap<>();
        final Int2ObjectHashMap<AtomicLong> lastPrices = new Int2ObjectHashMap<>();
        for (final Instrument instrument : instruments) {
            // Two symbols can collide once the separator is removed. The first one wins.
            byName.putIfAbsent(instrument.base() + instrument.quote(), instrument);
            byId.put(instrument.instrumentId(), instrument);
            final AtomicLong lastPrice = contents.lastPrices().get(instrument.instrumentId());
            lastPrices.put(instrument.instrumentId(), lastPrice == null ? new AtomicLong() : lastPrice);
        }
        for (final Instrument instrument : instruments) {
            byName.put(instrument.symbol(), instrument);
            byName.put(instrument.symbol().replace('/', '-'), instrument);
            byName.put(instrument.symbol().replace('/', '_'), instrument);
        }
        contents = new Contents(List.copyOf(instruments), byName, byId, lastPrices);
    }

    /** Records the last trade price, in units of 10<sup>-8</sup>; 0 means no trades yet. */
    public void traded(final int instrumentId, final long price) {
        contents.lastPrices().get(instrumentId).setRelease(price);
    }

    /** Returns an instrument's last trade price, in units of 10<sup>-8</sup>; 0 if it never traded. */
    public long lastPrice(final int instrumentId) {
        final AtomicLong price = contents.lastPrices().get(instrumentId);
        return price == null ? 0 : price.getAcquire();
    }

    /** All instruments, in order of id. */
    public List<Instrument> all() {
        return contents.all();
    }

    /** All symbols, in order of instrument id. */
    public List<String> symbols() {
        return contents.all().stream().map(Instrument::symbol).toList();
    }

    /** Returns the instrument, or null if it does not exist. */
    public Instrument find(final int instrumentId) {
        return contents.byId().get(instrumentId);
    }

    /**
     * Looks up {@code DEC/USD}, {@code DEC-USD}, {@code DEC_USD} or {@code DECUSD}, ignoring case. Returns null if
     * unknown.
     */
    public Instrument find(final String text) {
        return text.length() > MAX_SYMBOL_LENGTH ? null : contents.byName().get(text.toUpperCase(Locale.ROOT));
    }

    /**
     * Looks up a required instrument.
     *
     * @param text as for {@link #find(String)}.
     * @throws io.unidatum.exchange.gateway.api.ApiException UNKNOWN_SYMBOL if it does not exist, or STARTING while the
     *     instruments are loading.
     */
    public Instrument require(final String text) {
        final Instrument instrument = find(text);
        if (instrument != null) {
            return instrument;
        }
        if (contents.all().isEmpty() || !isComplete.getAsBoolean()) {
            throw ApiError.unavailable(
                    "STARTING",
                    "the gateway is still starting and does not know all symbols yet: try again in a moment");
        }
        throw ApiError.notFound(
                "UNKNOWN_SYMBOL", "there is no symbol " + KnownNames.shown(text) + ": see /api/v1/market/symbols");
    }

    /** Returns the id of a required instrument, or the wildcard 0 if the text is null. */
    public int idOrAll(final String text) {
        return text == null ? 0 : require(text).instrumentId();
    }

    /** Returns the named instrument, which must exist, or all instruments if the text is null. */
    public List<Instrument> oneOrAll(final String text) {
        return text == null ? all() : List.of(require(text));
    }
}
