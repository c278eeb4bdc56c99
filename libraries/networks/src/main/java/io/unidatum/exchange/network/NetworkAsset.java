package io.unidatum.exchange.network;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of an asset on one network. Their amounts are in the units in which the exchange lists the asset.
 *
 * @param asset its name at the exchange.
 * @param assetId its id at the exchange, configured here so that PostgreSQL cannot change which asset is credited.
 * @param contract the token's contract address; null for the native coin.
 * @param decimals the number of decimal places on the network.
 * @param scale the number of coins in one listed unit. It must be the scale that the asset has at the exchange.
 * @param minimum the minimum deposit; smaller deposits are credited once their sum reaches it.
 * @param minimumOutput on Bitcoin, the smallest output that counts towards a deposit; null for the default.
 * @param sweepMinimum smallest balance of a deposit address that is swept; null for the default.
 * @param confirmations null for the network's default.
 * @param hourlyLimit the maximum paid out per hour; null for no limit.
 * @param hotMaximum the maximum kept in the hot wallets; null for no limit.
 * @param elsewhere whether the exchange also holds the asset off chain, such as dollars at a bank.
 */
public record NetworkAsset(
        String asset,
        Integer assetId,
        String contract,
        Integer decimals,
        Integer scale,
        BigDecimal minimum,
        BigDecimal minimumOutput,
        BigDecimal sweepMinimum,
        Confirmations confirmations,
        BigDecimal hourlyLimit,
        BigDecimal hotMaximum,
        Boolean elsewhere) {
    /** The number of decimal places in the exchange's amounts. */
    private static final int EXCHANGE_DECIMALS = 8;

    private static final int COIN_DECIMALS = 18;
    private static final int MAX_DECIMALS = 36;
    private static final int MAX_ASSET_ID = 65_535;
    private static final Map<Integer, Integer> DIGITS_BY_SCALE = Map.of(1, 0, 1_000, 3, 1_000_000, 6);

    /**
     * The floor for the default minimum output, unless the minimum deposit is lower. 1,000 sat covers the fee for
     * spending an output (68 vB) at up to 14 sat/vB.
     */
    private static final BigDecimal MINIMUM_OUTPUT = new BigDecimal("0.00001");

    /**
     * Validates the settings and applies defaults.
     *
     * @throws IllegalArgumentException if a setting is invalid.
     */
    public NetworkAsset {
        if (asset == null || !asset.matches("[A-Z0-9]{1,16}")) {
            throw new IllegalArgumentException("each of assets needs asset, a name such as ETH, not " + asset);
        }
        if (assetId == null) {
            throw new IllegalArgumentException(asset + " needs asset_id, the number that it was created with");
        }
        if (assetId < 0 || assetId > MAX_ASSET_ID) {
            throw new IllegalArgumentException(asset + ": asset_id must be 0 to " + MAX_ASSET_ID);
        }
        if (decimals == null && contract != null) {
            throw new IllegalArgumentException(asset + " needs decimals: the number that its contract has");
        }
        decimals = decimals == null ? COIN_DECIMALS : decimals;
        if (decimals < 0 || decimals > MAX_DECIMALS) {
            throw new IllegalArgumentException(asset + ": decimals must be 0 to " + MAX_DECIMALS);
        }
        scale = scale == null ? 1 : scale;
        if (!DIGITS_BY_SCALE.containsKey(scale)) {
            throw new IllegalArgumentException(asset + ": scale must be 1, 1000 or 1000000, as at the exchange");
        }
        if (minimum == null || minimum.signum() <= 0) {
            throw new IllegalArgumentException(
                    asset + " needs minimum, the smallest deposit that is worth being credited alone");
        }
        amount(minimum);
        if (minimumOutput != null && (minimumOutput.signum() < 0 || minimumOutput.compareTo(minimum) > 0)) {
            throw new IllegalArgumentException(asset + ": minimum_output must be between 0 and minimum");
        }
        if (sweepMinimum != null && sweepMinimum.signum() < 0) {
            throw new IllegalArgumentException(asset + ": sweep_minimum must be 0 or more");
        }
        if (Stream.of(hourlyLimit, hotMaximum).anyMatch(limit -> limit != null && limit.signum() < 0)) {
            throw new IllegalArgumentException(asset + ": hourly_limit and hot_maximum must be 0 or more");
        }
    }

    /** Returns a copy with Bitcoin's eight decimals in place of the default. */
    NetworkAsset ofBitcoin() {
        if (contract != null || decimals != COIN_DECIMALS && decimals != EXCHANGE_DECIMALS) {
            throw new IllegalArgumentException(asset + " is on Bitcoin: remove contract and decimals");
        }
        return new NetworkAsset(
                asset,
                assetId,
                null,
                EXCHANGE_DECIMALS,
                scale,
                minimum,
                minimumOutput,
                sweepMinimum,
                confirmations,
                hourlyLimit,
                hotMaximum,
                elsewhere);
    }

    /** Whether the exchange also holds the asset off chain. */
    public boolean isElsewhere() {
        return Boolean.TRUE.equals(elsewhere);
    }

    /** The number of decimal places that a listed unit has on the network. All conversions derive from it. */
    public int places() {
        return decimals + DIGITS_BY_SCALE.get(scale);
    }

    /** Says why nothing may be converted if the exchange lists the asset with another scale; empty if they agree. */
    public Optional<String> scaleMismatch(final long listedScale) {
        return listedScale == scale
                ? Optional.empty()
                : Optional.of(asset + " has the scale " + listedScale + " at the exchange, but " + scale
                        + " in NETWORKS_FILE: correct one of them");
    }

    /** The smallest Bitcoin output that counts towards a deposit, in satoshis. */
    public long minimumOutputUnits() {
        final BigDecimal usual = minimum.movePointLeft(2).max(MINIMUM_OUTPUT).min(minimum);
        return units(minimumOutput == null ? usual : minimumOutput).longValueExact();
    }

    /** The smallest deposit in units of 10<sup>-8</sup>. */
    public long minimumAmount() {
        return amount(minimum);
    }

    /**
     * Converts network units to the exchange's units of 10<sup>-8</sup>, rounding down.
     *
     * @return empty if the result overflows a long.
     */
    public Optional<Long> amount(final BigInteger units) {
        final BigInteger amount = new BigDecimal(units, places() - EXCHANGE_DECIMALS).toBigInteger();
        return amount.bitLength() < Long.SIZE ? Optional.of(amount.longValueExact()) : Optional.empty();
    }

    /**
     * Converts an exchange amount to network units.
     *
     * @param amount units of 10<sup>-8</sup>.
     * @return empty if the amount has more decimal places than the network supports.
     */
    public Optional<BigInteger> units(final long amount) {
        try {
            return Optional.of(BigDecimal.valueOf(amount, EXCHANGE_DECIMALS)
                    .movePointRight(places())
                    .toBigIntegerExact());
        } catch (final ArithmeticException ex) {
            return Optional.empty();
        }
    }

    /** Converts a decimal amount to network units, rounding down. */
    public BigInteger units(final BigDecimal whole) {
        return whole.movePointRight(places()).toBigInteger();
    }

    /** Converts network units to a decimal amount, without rounding. */
    public BigDecimal whole(final BigInteger units) {
        return new BigDecimal(units, places());
    }

    /** Formats network units as a decimal amount. */
    public String text(final BigInteger units) {
        return whole(units).stripTrailingZeros().toPlainString();
    }

    static long amount(final BigDecimal number) {
        try {
            return number.movePointRight(EXCHANGE_DECIMALS).longValueExact();
        } catch (final ArithmeticException ex) {
            throw new IllegalArgumentException(
                    number.toPlainString() + " is too large, or has more than " + EXCHANGE_DECIMALS + " decimals", ex);
        }
    }
}
