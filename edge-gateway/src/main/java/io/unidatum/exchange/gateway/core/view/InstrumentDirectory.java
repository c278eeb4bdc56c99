package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.KnownNames;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The instruments and assets as of the last journal event. Lists leave out delisted instruments, but lookups find them,
 * because their history remains. Replaced atomically by the read model's thread; readable from any thread.
 */
public final class InstrumentDirectory {
    private static final int MAX_SYMBOL_LENGTH = 24;

    private volatile BooleanSupplier isComplete = () -> true;
    private volatile Contents contents = new Contents(
            List.of(), List.of(), Map.of(), Map.of(), new Int2ObjectHashMap<>(), new Int2ObjectHashMap<>());
    private volatile Map<Integer, AssetInfo> assets = Map.of();

    private record Contents(
            List<InstrumentInfo> all,
            List<InstrumentInfo> withDelisted,
            Map<String, InstrumentInfo> byName,
            Map<String, List<InstrumentInfo>> byJoinedName,
            Int2ObjectHashMap<InstrumentInfo> byId,
            Int2ObjectHashMap<AtomicLong> lastPrices) {}

    /**
     * Sets the test for whether the directory is up to date. Until it passes, a missing entry may still exist in the
     * cluster.
     */
    public void completeWhen(final BooleanSupplier caughtUp) {
        isComplete = caughtUp;
    }

    /** Replaces all instruments, preserving their last prices. */
    public void replace(final Collection<InstrumentInfo> instruments) {
        final Map<String, InstrumentInfo> byName = new HashMap<>();
        final Int2ObjectHashMap<InstrumentInfo> byId = new Int2ObjectHashMap<>();
        final Int2ObjectHashMap<AtomicLong> lastPrices = new Int2ObjectHashMap<>();
        for (final InstrumentInfo instrument : instruments) {
            byName.put(instrument.symbol(), instrument);
            byName.put(instrument.symbol().replace('/', '-'), instrument);
            byName.put(instrument.symbol().replace('/', '_'), instrument);
            byId.put(instrument.instrumentId(), instrument);
            final AtomicLong lastPrice = contents.lastPrices().get(instrument.instrumentId());
            lastPrices.put(instrument.instrumentId(), lastPrice == null ? new AtomicLong() : lastPrice);
        }
        final Map<String, List<InstrumentInfo>> byJoinedName =
                instruments.stream().collect(Collectors.groupingBy(one -> one.base() + one.quote()));
        byJoinedName.forEach((name, namesakes) -> {
            if (namesakes.size() == 1) {
                byName.put(name, namesakes.get(0));
            }
        });
        final List<InstrumentInfo> shown =
                instruments.stream().filter(one -> !one.isDelisted()).toList();
        contents = new Contents(shown, List.copyOf(instruments), byName, byJoinedName, byId, lastPrices);
    }

    /** Replaces all assets. Call it before replacing instruments that trade a new one. */
    public void replaceAssets(final Collection<AssetInfo> all) {
        final Map<Integer, AssetInfo> byId = new TreeMap<>();
        all.forEach(asset -> byId.put(asset.assetId(), asset));
        assets = Collections.unmodifiableMap(byId);
    }

    /** The assets, in order of id. The same map is returned until one changes. */
    public Map<Integer, AssetInfo> assets() {
        return assets;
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

    /** Every instrument that has ever been created, in order of id. The same list is returned until one changes. */
    public List<InstrumentInfo> withDelisted() {
        return contents.withDelisted();
    }

    /** The announced and listed instruments, in order of id. */
    public List<InstrumentInfo> all() {
        return contents.all();
    }

    /** The symbols of the announced and listed instruments, in order of id. */
    public List<String> symbols() {
        return contents.all().stream().map(InstrumentInfo::symbol).toList();
    }

    /** Returns the instrument, or null if it does not exist. */
    public InstrumentInfo find(final int instrumentId) {
        return contents.byId().get(instrumentId);
    }

    /**
     * Looks up {@code DEC/USD}, {@code DEC-USD}, {@code DEC_USD} or {@code DECUSD}, ignoring case. Returns null if
     * unknown or {@linkplain #ambiguity ambiguous}.
     */
    public InstrumentInfo find(final String text) {
        return text.length() > MAX_SYMBOL_LENGTH ? null : contents.byName().get(text.toUpperCase(Locale.ROOT));
    }

    /** Explains that a name without a separator could mean several instruments, or returns null if it could not. */
    public String ambiguity(final String text) {
        final List<InstrumentInfo> namesakes = contents.byJoinedName().get(text.toUpperCase(Locale.ROOT));
        return namesakes == null || namesakes.size() == 1
                ? null
                : text + " is the name of several markets: write "
                        + namesakes.stream().map(InstrumentInfo::compactSymbol).collect(Collectors.joining(" or "));
    }

    /**
     * Looks up a required instrument.
     *
     * @param text as for {@link #find(String)}.
     * @throws io.unidatum.exchange.gateway.api.ApiException UNKNOWN_SYMBOL if it does not exist, AMBIGUOUS_SYMBOL if
     *     several have the name, or STARTING while the instruments are loading.
     */
    public InstrumentInfo require(final String text) {
        final InstrumentInfo instrument = find(text);
        if (instrument != null) {
            return instrument;
        }
        final String ambiguity = ambiguity(text);
        if (ambiguity != null) {
            throw ApiError.badRequest("AMBIGUOUS_SYMBOL", ambiguity);
        }
        if (withDelisted().isEmpty() || !isComplete.getAsBoolean()) {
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

    /** Returns the named instrument, which must exist, or {@link #all()} if the text is null. */
    public List<InstrumentInfo> oneOrAll(final String text) {
        return text == null ? all() : List.of(require(text));
    }
}
