package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.settings.Rates;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Warns of terms and rules that the cluster accepts, but that do not suit an instrument's price. */
final class MarketWarnings {
    /** An unknown price is assumed to be this many ticks, because a tick is commonly about 1/10,000 of the price. */
    private static final BigDecimal ASSUMED_TICKS = BigDecimal.valueOf(10_000);

    /** The largest total of an asset that fits in the exchange's 64-bit amounts. */
    private static final BigDecimal MAX_UNITS = Decimal8.toBigDecimal(Long.MAX_VALUE);

    /** The largest possible total of an asset should be worth at least this much in the main quote asset. */
    private static final BigDecimal AMPLE_VALUE = BigDecimal.valueOf(100_000_000);

    private static final BigDecimal MIN_TICKS = BigDecimal.valueOf(100);
    private static final MathContext ROUGHLY = new MathContext(3);

    private final MarketTerms terms;
    private final boolean isPriceKnown;
    private final BigDecimal price;

    /** Creates the warnings for an expected or last price, which is 0 if there is neither. */
    MarketWarnings(final MarketTerms terms, final long knownPrice) {
        this.terms = terms;
        isPriceKnown = knownPrice != 0;
        price = price(knownPrice, terms.tick());
    }

    List<String> ofTerms(final ExchangeView view) {
        final List<String> warnings = new ArrayList<>();
        final BigDecimal range = MAX_UNITS.multiply(price);
        if (range.multiply(valueOfQuote(view)).compareTo(AMPLE_VALUE) < 0) {
            warnings.add(Echo.warning("the numeric range may be too small: all accounts together can hold at most 92.2 "
                    + "billion " + terms.base().name() + ", which " + atPrice() + " are worth " + inQuote(range)
                    + ". Before the first order or deposit, give the asset a larger scale: see "
                    + "'exchange admin set-asset'"));
        }
        if (price.compareTo(Decimal8.toBigDecimal(terms.tick()).multiply(MIN_TICKS)) < 0) {
            warnings.add(Echo.warning(atPrice() + ", one tick is more than 1 %"));
        }
        final BigDecimal largestOrder =
                Decimal8.toBigDecimal(terms.maxQuantity()).multiply(price);
        if (isPriceKnown && largestOrder.compareTo(Decimal8.toBigDecimal(terms.minNotional())) < 0) {
            warnings.add(Echo.warning(atPrice() + ", even the largest order is below the minimum order value"));
        }
        return warnings;
    }

    List<String> ofCollar(final int ppm) {
        return belowOneTick("collar", ppm, "a trade at any other price halts the instrument");
    }

    List<String> ofProtectionBand(final int ppm) {
        return belowOneTick("protection band", ppm, "market orders trade only at the best price");
    }

    private List<String> belowOneTick(final String rule, final int ppm, final String consequence) {
        if (ppm <= 0) {
            return List.of();
        }
        final BigDecimal priceOfOneTick = Decimal8.toBigDecimal(terms.tick())
                .multiply(BigDecimal.valueOf(Rates.WHOLE))
                .divide(BigDecimal.valueOf(ppm), MathContext.DECIMAL64);
        return price.compareTo(priceOfOneTick) >= 0
                ? List.of()
                : List.of(Echo.warning("a " + rule + " of " + Rates.describe(ppm)
                        + " is less than one tick at prices below " + inQuote(priceOfOneTick) + ", so " + consequence
                        + ". For a percentage, write a % sign"));
    }

    /** Estimates the quote asset's value in the asset that quotes the most instruments; 1 if it has no such price. */
    private BigDecimal valueOfQuote(final ExchangeView view) {
        final Map<Integer, Long> uses = view.instruments().stream()
                .collect(Collectors.groupingBy(InstrumentView::quoteAsset, Collectors.counting()));
        final long ownUses = uses.getOrDefault(terms.quote().assetId(), 0L);
        return view.instruments().stream()
                .filter(market -> market.baseAsset() == terms.quote().assetId())
                .filter(market -> uses.get(market.quoteAsset()) >= ownUses)
                .max(Comparator.comparing(market -> uses.get(market.quoteAsset())))
                .map(market -> price(market.lastPrice(), market.tickSize()))
                .orElse(BigDecimal.ONE);
    }

    private static BigDecimal price(final long knownPrice, final long tick) {
        return knownPrice == 0
                ? Decimal8.toBigDecimal(tick).multiply(ASSUMED_TICKS)
                : Decimal8.toBigDecimal(knownPrice);
    }

    private String atPrice() {
        return "at " + (isPriceKnown ? "a" : "an assumed") + " price of "
                + price.stripTrailingZeros().toPlainString() + " "
                + terms.quote().name();
    }

    private String inQuote(final BigDecimal value) {
        return value.round(ROUGHLY).stripTrailingZeros().toPlainString() + " "
                + terms.quote().name();
    }
}
