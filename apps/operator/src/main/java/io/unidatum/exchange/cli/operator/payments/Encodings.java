package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes an exported file. Unlike settings, banks' files are often in a legacy encoding. Reading those as Windows-1252
 * may garble a name, but never an amount or a customer's reference, which are ASCII in all of them.
 */
final class Encodings {
    private static final String MARK = "\uFEFF";
    private static final Charset LEGACY = Charset.forName("windows-1252");

    /** The mark of UTF-32LE begins with that of UTF-16LE, so it is tried first. */
    private static final List<Charset> MARKED = List.of(
            Charset.forName("UTF-32LE"),
            Charset.forName("UTF-32BE"),
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

    /** How workbooks, archives and PDF begin. */
    private static final List<String> OTHER_FORMATS = List.of("PK\003\004", "ÐÏ\021", "\037", "%PDF");

    private Encodings() {}

    static String decode(final byte[] content) {
        // Files that were joined have further marks inside.
        final String text = new String(content, charsetOf(content)).replace(MARK, "");
        if (OTHER_FORMATS.stream().anyMatch(text::startsWith)) {
            throw new UserError("the file is not CSV or camt.053: export or save it as one of these, uncompressed");
        }
        return text;
    }

    private static Charset charsetOf(final byte[] content) {
        for (final Charset charset : MARKED) {
            final byte[] mark = MARK.getBytes(charset);
            if (content.length >= mark.length && Arrays.equals(content, 0, mark.length, mark, 0, mark.length)) {
                return charset;
            }
        }
        if (content.length >= 2 && (content[0] == 0) != (content[1] == 0)) {
            return content[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content));
            return StandardCharsets.UTF_8;
        } catch (final CharacterCodingException ex) {
            return LEGACY;
        }
    }
}
