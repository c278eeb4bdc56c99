package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.SpendingPeriod;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The maximum amount of an asset that an API key may spend in a period.
 *
 * @param asset the asset's name, such as {@code USD}.
 * @param amount units of 10<sup>-8</sup>.
 */
public record SpendingLimit(String asset, long amount, SpendingPeriod period) {
    /** Maximum number of assets for which one key can have limits. */
    public static final int MAX_PER_KEY = 16;

    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long WEEK_NS = 7 * DAY_NS;

    /** Aligns weeks to Monday; 1 January 1970 was a Thursday. */
    private static final long SINCE_MONDAY_NS = 3 * DAY_NS;

    /**
     * Parses a limit from user input.
     *
     * @param period the period's name; null means a day.
     * @throws IllegalArgumentException with a user-facing message if the input is invalid.
     */
    public static SpendingLimit parse(final String asset, final String amount, final String period) {
        final String name = asset.strip().toUpperCase(Locale.ROOT);
        if (!name.matches("[A-Z0-9]{1,8}")) {
            throw new IllegalArgumentException("a spending limit needs the name of an asset, such as USD");
        }
        return new SpendingLimit(name, amount(amount.strip()), period(period == null ? "day" : period.strip()));
    }

    private static long amount(final String text) {
        final String problem = "a spending limit's amount must be 0 or more, with at most 8 decimals, such as 99.5";
        final long amount;
        try {
            amount = Decimal8.parse(text);
        } catch (final NumberFormatException | ArithmeticException ex) {
            throw new IllegalArgumentException(problem, ex);
        }
        if (amount < 0) {
            throw new IllegalArgumentException(problem);
        }
        return amount;
    }

    private static SpendingPeriod period(final String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "hour" -> SpendingPeriod.HOUR;
            case "day" -> SpendingPeriod.DAY;
            case "week" -> SpendingPeriod.WEEK;
            case "total" -> SpendingPeriod.TOTAL;
            default -> throw new IllegalArgumentException("a spending limit's period must be hour, day, week or total");
        };
    }

    /** Returns the end of the period that contains a time, both in ns since 1970; Long.MAX_VALUE if it never ends. */
    public static long periodEnd(final SpendingPeriod period, final long time) {
        return switch (period) {
            case HOUR -> (time / HOUR_NS + 1) * HOUR_NS;
            case DAY -> (time / DAY_NS + 1) * DAY_NS;
            case WEEK -> ((time + SINCE_MONDAY_NS) / WEEK_NS + 1) * WEEK_NS - SINCE_MONDAY_NS;
            default -> Long.MAX_VALUE;
        };
    }

    /** Encodes the command that sets this limit on a key of the encoder's account. */
    public void encode(final CommandEncoder commands, final long apiKeyId) {
        commands.setSpendingLimit()
                .apiKeyId(apiKeyId)
                .amount(amount)
                .asset(asset)
                .period(period);
    }

    @Override
    public String toString() {
        return asset + "=" + Decimal8.format(amount) + "/" + period.name().toLowerCase(Locale.ROOT);
    }
}
