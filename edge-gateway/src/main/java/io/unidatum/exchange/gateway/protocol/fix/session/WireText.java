package io.unidatum.exchange.gateway.protocol.fix.session;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Encodes messages as bytes. BodyLength and CheckSum assume one byte per character. Stateless. */
final class WireText {
    private static final int CHECKSUM_LENGTH = "10=000|".length();
    private static final int MAX_CHARACTER = 0xff;

    private WireText() {}

    /** Encodes a message as ISO 8859-1, replacing other characters with question marks and correcting the checksum. */
    static byte[] bytes(final String message) {
        if (message.chars().allMatch(character -> character <= MAX_CHARACTER)) {
            return message.getBytes(StandardCharsets.ISO_8859_1);
        }
        final StringBuilder text = new StringBuilder(message);
        int sum = 0;
        for (int i = 0; i < text.length() - CHECKSUM_LENGTH; i++) {
            if (text.charAt(i) > MAX_CHARACTER) {
                text.setCharAt(i, '?');
            }
            sum += text.charAt(i);
        }
        text.replace(
                text.length() - CHECKSUM_LENGTH,
                text.length(),
                String.format(Locale.ROOT, "10=%03d\u0001", sum & MAX_CHARACTER));
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
