package io.unidatum.exchange.client.view;

/**
 * An account's default or per-instrument risk limits; 0 means no limit.
 *
 * @param maxOrderQuantity 10<sup>-8</sup> base.
 * @param maxOrderNotional 10<sup>-8</sup> quote.
 * @param maxPosition 10<sup>-8</sup> base, long or short.
 */
public record LimitsView(long maxOrderQuantity, long maxOrderNotional, long maxPosition) {
    public static final LimitsView NONE = new LimitsView(0, 0, 0);
}
