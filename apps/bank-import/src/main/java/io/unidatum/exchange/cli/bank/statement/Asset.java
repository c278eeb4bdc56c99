package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;

/** The asset in which a file is credited. An amount may have at most {@code decimals} decimals. */
public record Asset(int id, String name, int decimals) {
    /** Converts an amount's size to units of 10<sup>-8</sup>. Returns 0 if the asset cannot express it. */
    long units(final BigDecimal amount) {
        final BigDecimal size = amount.abs().stripTrailingZeros();
        final boolean fits = size.scale() <= decimals && size.compareTo(Decimal8.toBigDecimal(Long.MAX_VALUE)) <= 0;
        return fits ? Decimal8.fromBigDecimal(size) : 0;
    }

    /** Returns a text such as {@code 12.5 USD}. */
    public String format(final long units) {
        return Decimal8.format(units) + " " + name;
    }
}
