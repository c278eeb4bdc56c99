package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;

/** The asset in which a file is credited. An amount may have at most {@code decimals} decimals. */
public record Asset(int id, String name, int decimals) {
    /** Converts an amount to units of 10<sup>-8</sup>. */
    public long units(final BigDecimal amount) throws UnreadableRow {
        final BigDecimal exact = amount.stripTrailingZeros();
        if (exact.scale() > decimals) {
            throw new UnreadableRow(exact.toPlainString() + " has more decimals than the " + decimals + " of " + name);
        }
        try {
            return Decimal8.fromBigDecimal(exact);
        } catch (final ArithmeticException ex) {
            throw new UnreadableRow(exact.toPlainString() + " is more than an account can hold");
        }
    }

    /** Converts an amount that is not credited. Returns 0 if the asset cannot express it. */
    public long unitsOrZero(final BigDecimal amount) {
        try {
            return units(amount);
        } catch (final UnreadableRow ex) {
            return 0;
        }
    }

    /** Returns a text such as {@code 12.5 USD}. */
    public String format(final long units) {
        return Decimal8.format(units) + " " + name;
    }
}
