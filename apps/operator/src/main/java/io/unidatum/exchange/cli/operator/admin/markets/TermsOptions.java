package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import picocli.CommandLine.Option;

/** The options that set an instrument's steps and minimum order value. */
public final class TermsOptions {
    public static final String TICK = "--tick";
    public static final String LOT = "--lot";
    public static final String MIN_NOTIONAL = "--min-notional";

    @Option(names = TICK, paramLabel = "PRICE", description = "Price step")
    private String tick;

    @Option(names = LOT, paramLabel = "QUANTITY", description = "Quantity step")
    private String lot;

    @Option(
            names = MIN_NOTIONAL,
            paramLabel = "AMOUNT",
            description = "Minimum value of a new order, in the quote asset; at least 0.00001")
    private String minNotional;

    @Option(
            names = "--price",
            paramLabel = "PRICE",
            description = "The price that you expect. It is not stored, and serves only to warn of unsuitable terms")
    private String price;

    boolean hasSteps() {
        return tick != null && lot != null;
    }

    boolean hasTerms() {
        return tick != null || lot != null || minNotional != null;
    }

    /** Returns the terms with the given options in place of their own values. */
    MarketTerms appliedTo(final MarketTerms before) {
        return new MarketTerms(
                before.base(),
                before.quote(),
                tick == null ? before.tick() : AdminAction.decimal(tick),
                lot == null ? before.lot() : AdminAction.decimal(lot),
                minNotional == null ? before.minNotional() : AdminAction.decimal(minNotional),
                before.maxQuantity());
    }

    long priceOr(final long otherwise) {
        if (price == null) {
            return otherwise;
        }
        final long expected = AdminAction.decimal(price);
        if (expected <= 0) {
            throw new UserError("--price must be above 0");
        }
        return expected;
    }
}
