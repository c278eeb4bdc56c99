package io.unidatum.exchange.protocol;

import org.agrona.collections.Long2ObjectHashMap;

/**
 * The fee tiers: their rates in parts per million, the volumes that earn them, and the rates of markets that have their
 * own. The state machine and the gateways each keep one. Looking up a rate allocates nothing. Not thread safe.
 */
public final class FeeSchedule {
    /** No tier; those that there can be are below it. */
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

    /** Sets a market's own rates for a tier; null removes them. */
    public void setOwn(final long instrumentId, final int tier, final Rates rates) {
        markets.computeIfAbsent(instrumentId, (long id) -> new Rates[NONE])[tier] = rates;
    }

    /** The rates that were set for just this market and tier; null if there are none. */
    public Rates own(final long instrumentId, final int tier) {
        final Rates[] own = markets.get(instrumentId);
        return own == null ? null : own[tier];
    }

    /** A tier's rates wherever a market has none of its own. */
    public Rates rates(final int tier) {
        return general[tier];
    }

    /** A tier's rates in a market: the market's own for it or for the nearest tier below, else the general ones. */
    public Rates rates(final long instrumentId, final int tier) {
        final Rates[] own = markets.isEmpty() ? null : markets.get(instrumentId);
        for (int below = tier; own != null && below >= 0; below--) {
            if (own[below] != null) {
                return own[below];
            }
        }
        return general[tier];
    }

    /** What a firm pays as a maker: the lower rate of the tier that it was given and the one it has earned, if any. */
    public int makerRate(final long instrumentId, final int givenTier, final int earnedTier) {
        final int given = rates(instrumentId, givenTier).maker();
        return earnedTier == NONE
                ? given
                : Math.min(given, rates(instrumentId, earnedTier).maker());
    }

    /** What a firm pays as a taker, by the same rule. */
    public int takerRate(final long instrumentId, final int givenTier, final int earnedTier) {
        final int given = rates(instrumentId, givenTier).taker();
        return earnedTier == NONE
                ? given
                : Math.min(given, rates(instrumentId, earnedTier).taker());
    }

    /** Sets the volume that earns a tier, 0 for none, and the asset in which all volumes are counted. */
    public void setMinVolume(final int tier, final int assetId, final long minVolume) {
        minVolumes[tier] = minVolume;
        volumeAsset = assetId;
    }

    /** The volume that earns a tier; 0 if none does. */
    public long minVolume(final int tier) {
        return minVolumes[tier];
    }

    /** The id of the asset in which volumes are counted; 0 while they are not. */
    public int volumeAsset() {
        return volumeAsset;
    }

    /** The tier with the highest volume that this one reaches; {@link #NONE} if it reaches none. */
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

    /** The tier with the lowest volume above this one; {@link #NONE} if there is none. */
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
