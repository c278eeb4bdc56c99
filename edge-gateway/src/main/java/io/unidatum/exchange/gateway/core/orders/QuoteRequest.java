package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;

/**
 * A mass quote, which replaces all of an account's quotes in an instrument.
 *
 * @param postOnly whether to place no quotes at all if any level would trade immediately.
 * @param reportLevels whether to report the result and order id of each level.
 * @param skipCrossing whether to skip the levels that would trade, and to withdraw the old quotes even if the new ones
 *     are refused.
 * @param prevention the self-trade prevention mode; NULL_VAL for the default.
 * @param levels the levels in order of importance; an empty list withdraws all quotes.
 */
public record QuoteRequest(
        InstrumentInfo instrument,
        boolean postOnly,
        boolean reportLevels,
        boolean skipCrossing,
        SelfTradePrevention prevention,
        List<Level> levels) {
    /** Maximum levels per mass quote, counting both sides. */
    public static final int MAX_LEVELS = CommandRules.MAX_QUOTES;

    /** Returns a mass quote without levels. */
    public static QuoteRequest withdrawal(final InstrumentInfo instrument) {
        return new QuoteRequest(instrument, false, false, false, SelfTradePrevention.NULL_VAL, List.of());
    }

    /** Whether the outcome has a result for each level. */
    boolean hasResults() {
        return reportLevels || skipCrossing;
    }

    /** A quoted price and its desired open quantity, in units of 10<sup>-8</sup>. */
    public record Level(Side side, long price, long quantity) {}
}
