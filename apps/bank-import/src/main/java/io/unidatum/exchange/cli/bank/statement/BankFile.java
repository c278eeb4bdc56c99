package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.runtime.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.CharacterFilterReader;

/**
 * A CSV or camt.053 file that has been read. Exactly one of {@code csv} and {@code camt} is null.
 *
 * @param hash the file's SHA-256, in hex.
 */
public record BankFile(String hash, Asset asset, Statement statement, CsvFile csv, CamtFile camt) {
    /** This is room for 10,000 payments of camt.053. */
    public static final int MAX_BYTES = 64 << 20;

    private static final int MAX_CSV_LENGTH = 2 << 20;
    private static final int PEEKED_LENGTH = 4096;

    /** How workbooks, archives and PDF begin. */
    private static final List<String> OTHER_FORMATS = List.of("PK\003\004", "ÐÏ\021", "\037", "%PDF");

    /**
     * Reads a file.
     *
     * @throws UserError if the file is too large, has no table of payments, or does not fit the corrections.
     */
    public static BankFile read(
            final Connection connection, final byte[] content, final Asset asset, final Corrections corrections)
            throws SQLException {
        if (content.length > MAX_BYTES) {
            throw new UserError("the file is larger than 64 MiB: export fewer days");
        }
        final String hash = HexFormat.of().formatHex(Sha256.of(content));
        try (Reader text = open(content)) {
            if (skipToXml(text)) {
                if (corrections.columns.stream().anyMatch(statement -> !statement.isBlank())) {
                    throw new UserError("the fields of a camt.053 statement have fixed meanings: leave out --column");
                }
                final CamtFile camt = new CamtFile(text, asset);
                return new BankFile(hash, asset, camt.statement(), null, camt);
            }
            final Sheet sheet = Sheet.of(csvText(text), asset);
            final KeptReading kept = KeptReading.find(connection, sheet.header().fingerprint(), asset);
            final CsvFile csv = CsvFile.read(sheet, asset, kept, corrections);
            return new BankFile(hash, asset, csv.statement(), csv, null);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Whether the file follows a standard, or is read as an operator has confirmed. */
    public boolean isConfirmed() {
        return csv == null || csv.report().confirmed();
    }

    /** Null characters are no part of the text. */
    static Reader open(final byte[] content) throws IOException {
        return new BufferedReader(new CharacterFilterReader(TextFile.open(content), 0));
    }

    /** Returns whether a text is XML. Skips the blanks before it, which must not precede its declaration. */
    private static boolean skipToXml(final Reader text) throws IOException {
        text.mark(PEEKED_LENGTH);
        final String start = prefix(text, PEEKED_LENGTH);
        text.reset();
        return start.strip().startsWith("<") && text.skip(start.indexOf('<')) >= 0;
    }

    private static String csvText(final Reader reader) throws IOException {
        final String text = prefix(reader, MAX_CSV_LENGTH + 1);
        if (OTHER_FORMATS.stream().anyMatch(text::startsWith)) {
            throw new UserError("the file is not CSV or camt.053: export or save it as one of these, uncompressed");
        }
        if (text.length() > MAX_CSV_LENGTH) {
            throw new UserError("the CSV file is larger than 2 MiB: split it between two days");
        }
        return text;
    }

    private static String prefix(final Reader reader, final int length) throws IOException {
        final char[] characters = new char[length];
        return new String(characters, 0, IOUtils.read(reader, characters));
    }
}
