package io.unidatum.exchange.protocol;

import org.agrona.collections.Long2ObjectHashMap;

/**
 * The fee tiers: their rates in parts per million, their volume thresholds, and per-market overrides. The state machine
 * and the gateways each keep one. Looking up a rate allocates nothing. Not thread safe.
 */
public final class FeeSchedule {
    /** Marks the absence of a tier. Valid tier numbers are below this value. */
    public static final int NONE = 255;

    /** A negative maker rate is a rebate. */
    public record Rates(int maker, int taker) {}

    private final Rates[] general = new Rates[NONE];
    private final long[] minVolumes = new long[NONE];
    private final Long2ObjectHashMap<Rates[]> markets = new Long2ObjectHashMap<>();
    private int volumeAsset;

    public boolean exists(final int tier) {
        return tier < NONE && general[tier] != null;
    }

    /** Creates or changes a tier. */
    public void set(final int tier, final Rates rates) {
        general[tier] = rates;
    }

    /** Overrides a tier's rates for one market; null removes the override. */
    public void setOwn(final long instrumentId, final int tier, final Rates rates) {
        markets.computeIfAbsent(instrumentId, (long id) -> new Rates[NONE])[tier] = rates;
    }

    /** Returns the override for exactly this market and tier, or null if there is none. */
    public Rates own(final long instrumentId, final int tier) {
        final Rates[] own = markets.get(instrumentId);
        return own == null ? null : own[tier];
    }

    /** Returns a tier's default rates. */
    public Rates rates(final int tier) {
        return general[tier];
    }

    /** Returns the market's override for this tier or the nearest lower one, or else the tier's default rates. */
    public Rates rates(final long instrumentId, final int tier) {
        return markets.isEmpty() ? general[tier] : ratesInMarket(markets.get(instrumentId), tier);
    }

    private Rates ratesInMarket(final Rates[] own, final int tier) {
        for (int below = tier; own != null && below >= 0; below--) {
            if (own[below] != null) {
                return own[below];
            }
        }
        return general[tier];
    }

    /** Returns the lower of the maker rates of a firm's assigned tier and its earned tier, if any. */
    public int makerRate(final long instrumentId, final int givenTier, final int earnedTier) {
        final int given = rates(instrumentId, givenTier).maker();
        return earnedTier == NONE
                ? given
                : Math.min(given, rates(instrumentId, earnedTier).maker());
    }

    /** Returns the lower of the taker rates of a firm's assigned tier and its earned tier, if any. */
    public int takerRate(final long instrumentId, final int givenTier, final int earnedTier) {
        final int given = rates(instrumentId, givenTier).taker();
        return earnedTier == NONE
                ? given
                : Math.min(given, rates(instrumentId, earnedTier).taker());
    }

    /** Sets a tier's volume threshold (0 for none) and the asset in which all volumes are measured. */
    public void setMinVolume(final int tier, final int assetId, final long minVolume) {
        minVolumes[tier] = minVolume;
        volumeAsset = assetId;
    }

    /** Returns a tier's volume threshold, or 0 if the tier cannot be earned by volume. */
    public long minVolume(final int tier) {
        return minVolumes[tier];
    }

    /** Id of the asset in which volumes are measured; 0 if volumes are not tracked. */
    public int volumeAsset() {
        return volumeAsset;
    }

    /** Returns the tier with the highest threshold that the volume reaches, or {@link #NONE}. */
    public int earnedBy(final long volume) {
        int earned = NONE;
        for (int tier = 0; tier < NONE; tier++) {
            if (minVolumes[tier] != 0
                    && minVolumes[tier] <= volume
                    && (earned == NONE || minVolumes[tier] >= minVolumes[earned])) {
                earned = tier;
            }
        }
        return earned;
    }

    /** Returns the tier with the lowest threshold above the volume, or {@link #NONE}. */
    public int nextAbove(final long volume) {
        int next = NONE;
        for (int tier = 0; tier < NONE; tier++) {
            if (minVolumes[tier] > volume && (next == NONE || minVolumes[tier] <= minVolumes[next])) {
                next = tier;
            }
        }
        return next;
    }
}
