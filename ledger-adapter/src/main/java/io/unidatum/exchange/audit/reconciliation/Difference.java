package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;

/**
 * A discrepancy between two records.
 *
 * @param subject the affected item, such as {@code account 1001 DEC}.
 * @param expected the value in the trusted record, in base units.
 * @param found the value in the other record, in base units.
 */
public record Difference(String check, String subject, BigDecimal expected, BigDecimal found, String text) {
    static Difference of(
            final String check, final String subject, final long expected, final long found, final String text) {
        return new Difference(check, subject, BigDecimal.valueOf(expected), BigDecimal.valueOf(found), text);
    }

    /** Formats the difference as one line of the report. */
    public String line() {
        return String.format(
                "%-12s %-28s expected %s, found %s, difference %s: %s",
                check, subject, decimal(expected), decimal(found), decimal(found.subtract(expected)), text);
    }

    private static String decimal(final BigDecimal units) {
        return units.movePointLeft(Decimal8.DECIMALS).stripTrailingZeros().toPlainString();
    }
}
