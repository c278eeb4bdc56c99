package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import java.math.BigDecimal;
import java.util.List;

/**
 * A file of payments, such as a bank's statement or the list of an airdrop.
 *
 * @param layout the fingerprint of a CSV file's header, or of a camt.053 file's bank accounts.
 * @param reading how the file was read. Two files give a payment the same id if their layouts and readings are equal.
 * @param closing the closing balance, or null if the file has none.
 * @param stops the reasons why no row can be credited.
 */
public record Statement(String layout, String reading, List<PaymentRow> rows, BigDecimal closing, List<String> stops) {
    public static final int MAX_ROWS = 10_000;

    public static void requireFewEnough(final int rows) {
        if (rows > MAX_ROWS) {
            throw new UserError("the file has more than " + MAX_ROWS + " rows: split it between two days");
        }
    }
}
