package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One reading of a file of payments, such as a bank's statement or the list of an airdrop.
 *
 * @param reading the stated meanings of the columns, or the name of the file's standard. It is empty for a CSV file
 *     that is read by its headings alone.
 * @param headings how the headings were understood, in one line.
 * @param closing the statement's closing balance, or null if it has none.
 */
public record PaymentFile(
        String reading,
        String headings,
        List<ColumnReport> columns,
        List<PaymentRow> rows,
        List<ImportDoubt> doubts,
        BigDecimal closing) {
    public static final int MAX_BYTES = 2 * 1024 * 1024;
    public static final int MAX_ROWS = 10_000;

    private static final Pattern SCIENTIFIC = Pattern.compile("-?[0-9](?:[.,][0-9]{1,20})?[eE][-+][0-9]{1,2}");

    /**
     * The asset and the notation in which a file is read.
     *
     * @param decimals the most decimals that an amount of the asset may have.
     * @param mark null if the file must show it.
     * @param order null if the file must show it.
     */
    public record Format(String asset, int decimals, DecimalMark mark, DateOrder order) {}

    /** Whether the file follows a standard, so that no meaning can be stated. */
    public boolean hasFixedColumns() {
        return reading.equals(CamtFile.NAME);
    }

    static UserError tooManyRows() {
        return new UserError("the file has more than " + MAX_ROWS + " rows: split it between two days");
    }

    /** Whether a cell has the form in which spreadsheets save a number after dropping digits of it. */
    static boolean isInScientificNotation(final String cell) {
        return SCIENTIFIC.matcher(cell).matches();
    }
}
