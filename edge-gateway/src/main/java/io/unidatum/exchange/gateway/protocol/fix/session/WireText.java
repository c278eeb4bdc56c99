package io.unidatum.exchange.gateway.protocol.fix.session;

import java.nio.charset.StandardCharsets;

/** Encodes messages as bytes. BodyLength and CheckSum assume one byte per character. Stateless. */
final class WireText {
    private static final int CHECKSUM_LENGTH = "10=000|".length();
    private static final int MAX_CHARACTER = 0xff;

    private WireText() {}

    /** Encodes a message as ISO 8859-1, replacing other characters with question marks and correcting the checksum. */
    static byte[] bytes(final String message) {
        if (isLatin1(message)) {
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
        text.replace(text.length() - CHECKSUM_LENGTH, text.length(), checksumField(sum));
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the last field of a message whose other characters have the given sum. */
    static String checksumField(final int sum) {
        final String digits = Integer.toString(sum & MAX_CHARACTER);
        return "10=000".substring(0, "10=000".length() - digits.length()) + digits + '\u0001';
    }

    private static boolean isLatin1(final String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > MAX_CHARACTER) {
                return false;
            }
        }
        return true;
    }
}
