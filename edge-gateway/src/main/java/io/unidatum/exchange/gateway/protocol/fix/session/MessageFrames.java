package io.unidatum.exchange.gateway.protocol.fix.session;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a byte stream into FIX messages. Garbled messages are skipped as the standard requires; the sequence gap then
 * triggers a resend. Not thread safe.
 */
final class MessageFrames {
    private static final Pattern BEGINNING = Pattern.compile("8=FIX\\.[^\\x01]{0,6}\\x019=([0-9]{1,6})\\x01");
    private static final Pattern CHECKSUM = Pattern.compile("\\x0110=[^\\x01]{3}\\x01");
    private static final int CHECKSUM_LENGTH = 7;
    private static final int MAX_LENGTH = 64 * 1024;
    private static final int MAX_GARBAGE = 16 * 1024;
    private static final int INCOMPLETE = 0;
    private static final int GARBLED = -1;

    private final StringBuilder held = new StringBuilder();
    private int garbage;

    /** Consumes received bytes and emits each complete message. Returns false after too much input that is not FIX. */
    boolean onBytes(final Buffer more, final Consumer<String> messages) {
        held.append(more.toString(StandardCharsets.ISO_8859_1));
        int start = 0;
        int length = length(start);
        while (length != INCOMPLETE) {
            if (length == GARBLED) {
                final int next = held.indexOf("8", start + 1);
                length = (next < 0 ? held.length() : next) - start;
                garbage += length;
            } else {
                messages.accept(held.substring(start, start + length));
                garbage = 0;
            }
            start += length;
            length = length(start);
        }
        held.delete(0, start);
        return garbage <= MAX_GARBAGE;
    }

    /** Returns the length of the message at an offset, or INCOMPLETE or GARBLED. */
    private int length(final int start) {
        final Matcher beginning = BEGINNING.matcher(held).region(start, held.length());
        if (!beginning.lookingAt()) {
            return beginning.hitEnd() ? INCOMPLETE : GARBLED;
        }
        final int bodyLength = Integer.parseInt(beginning.group(1));
        final int end = beginning.end() + bodyLength + CHECKSUM_LENGTH;
        if (bodyLength == 0 || end - start > MAX_LENGTH) {
            return GARBLED;
        }
        if (end > held.length()) {
            return INCOMPLETE;
        }
        return CHECKSUM.matcher(held).region(end - CHECKSUM_LENGTH - 1, end).matches() ? end - start : GARBLED;
    }
}
