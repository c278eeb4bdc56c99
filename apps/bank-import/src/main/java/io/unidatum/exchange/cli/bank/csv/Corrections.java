package io.unidatum.exchange.cli.bank.csv;

import java.util.List;

/**
 * The parts of a reading that an operator states. They override the confirmed or proposed reading. A part that is not
 * stated is null.
 *
 * @param columns statements such as {@code Fee=fee}.
 */
public record Corrections(List<String> columns, DecimalMark mark, DateOrder order, Balances balances) {
    /** Separates several statements in one text. */
    public static final String SEPARATOR = ";";
}
