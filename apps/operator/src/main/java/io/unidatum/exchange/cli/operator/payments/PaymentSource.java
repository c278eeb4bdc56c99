package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.util.List;

/** A file of payments whose table has been found. It can be read with different meanings of its columns. */
public sealed interface PaymentSource permits CsvFile, CamtFile {
    /**
     * Opens a CSV or camt.053 file.
     *
     * @throws UserError if the file is too large, or has no table of payments.
     */
    static PaymentSource open(final byte[] content, final PaymentFile.Format format) {
        if (content.length > PaymentFile.MAX_BYTES) {
            throw new UserError("the file is larger than 2 MiB: split it between two days");
        }
        final String text = Encodings.decode(content);
        return XmlElement.isXml(text) ? new CamtFile(text, format) : new CsvFile(text, format);
    }

    /** Identifies the file's header, for which the meanings of the columns are kept. */
    String layout();

    /**
     * Adds an operator's statements, such as {@code Fee=fee}, to the meanings that were kept.
     *
     * @throws UserError if a statement does not fit the file.
     */
    Meanings state(Meanings kept, List<String> statements);

    /**
     * Reads the payments. A row that cannot be credited is returned with its problem.
     *
     * @throws UserError if an amount or a date has two readings.
     */
    PaymentFile read(Meanings meanings);
}
