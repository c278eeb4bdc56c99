package io.unidatum.exchange.gateway.core.destination;

import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kind of an asset without a network, derived from its recorded settings. */
enum AssetKind {
    BANK_MONEY,

    /** A custodian or an operator pays it on a chain that the exchange does not know. */
    COIN,

    /** Only its name suggests a currency. Coins such as MNT and RON have such a name too. */
    UNSTATED;

    private static final String BANK_LABEL = "IBAN|BIC|SWIFT|(?i:sort code|routing number|bank code)";
    private static final String WRITTEN_IBAN = "[A-Z]{2}\\d\\d( ?[A-Z\\d]{4}){3,7}( ?[A-Z\\d]{1,3})?";
    private static final Pattern BANK_DETAILS = Pattern.compile("\\b(" + BANK_LABEL + "|" + WRITTEN_IBAN + ")\\b");

    /** The JDK's own list also has former currencies and metals, whose codes many coins use. */
    private static final Map<String, Integer> DECIMALS_OF_CURRENCIES = Stream.of(Locale.getISOCountries())
            .map(country -> Currency.getInstance(new Locale("", country)))
            .filter(Objects::nonNull)
            .distinct()
            .collect(Collectors.toUnmodifiableMap(Currency::getCurrencyCode, Currency::getDefaultFractionDigits));

    /**
     * Judges an asset.
     *
     * @param instructions its deposit instructions, or null.
     */
    static AssetKind of(final AssetView asset, final String instructions) {
        if (instructions != null && BANK_DETAILS.matcher(instructions).find()) {
            return BANK_MONEY;
        }
        final Integer ofCurrency = DECIMALS_OF_CURRENCIES.get(asset.name());
        if (ofCurrency == null) {
            return COIN;
        }
        // Eight is the default, so it states nothing.
        if (asset.decimals() == Decimal8.DECIMALS) {
            return UNSTATED;
        }
        // Operators give two decimals also to currencies that have none.
        return asset.decimals() <= Math.max(2, ofCurrency) ? BANK_MONEY : COIN;
    }
}
