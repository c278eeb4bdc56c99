package io.unidatum.exchange.cli.bank.statement;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** The character between an amount's whole part and its decimals. The other one may group the thousands. */
enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    private final char mark;
    private final Pattern number;

    DecimalMark(final char mark, final char grouping) {
        this.mark = mark;
        final String inThrees = "[1-9][0-9]{0,2}(?:[ '’" + grouping + "][0-9]{3})+";
        // India groups the digits above the thousands in twos.
        final String inTwos = "[1-9][0-9]?(?:[" + grouping + "][0-9]{2})+[" + grouping + "][0-9]{3}";
        final String decimals = "[" + mark + "][0-9]+";
        number = Pattern.compile("(?:" + inThrees + "|" + inTwos + "|[0-9]+)(?:" + decimals + ")?|" + decimals);
    }

    /** Whether an unsigned number is written with this mark. */
    boolean accepts(final String digits) {
        return number.matcher(digits).matches();
    }

    /** Reads an unsigned number that this mark {@link #accepts}. */
    BigDecimal read(final String digits) {
        return new BigDecimal(digits.replaceAll("[^0-9" + mark + "]", "").replace(mark, '.'));
    }
}
