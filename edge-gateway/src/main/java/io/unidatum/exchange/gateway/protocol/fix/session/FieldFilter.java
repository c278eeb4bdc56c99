package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import quickfix.DataDictionary;
import quickfix.MessageUtils;
import quickfix.field.MsgType;
import quickfix.field.SessionRejectReason;

/**
 * Removes the {@link DescriptiveFields} from a message before it is parsed, so that neither their place nor their value
 * can make a request fail. The port's dictionary then refuses every remaining field that it does not have. Thread safe.
 */
record FieldFilter(DataDictionary dictionary) {
    private static final char SOH = '\u0001';
    private static final int CHECKSUM_LENGTH = "10=000|".length();
    private static final int DECIMAL = 10;

    /**
     * Filters a message from {@link MessageFrames}. The CheckSum stays right or wrong as it was. BodyLength is not
     * corrected, because only the framing reads it.
     */
    String apply(final String text) {
        final String type = MessageUtils.getStringField(text, MsgType.FIELD);
        try {
            return type == null ? text : filter(text, type);
        } catch (final NumberFormatException ex) {
            // The parser will find the message garbled.
            return text;
        }
    }

    /** Returns a text that names a standard field, if the dictionary has refused it as unknown. */
    Optional<String> explain(final String type, final int tag, final int reason) {
        // An unknown repeating group fails as a repeated field.
        final boolean isUnknown = reason == SessionRejectReason.INVALID_TAG_NUMBER
                || reason == SessionRejectReason.TAG_NOT_DEFINED_FOR_THIS_MESSAGE_TYPE
                || reason == SessionRejectReason.TAG_APPEARS_MORE_THAN_ONCE && !dictionary.isField(tag);
        final String where = DescriptiveFields.of(type).containsKey(tag) ? "with this value" : "in this message";
        return Optional.ofNullable(isUnknown ? StandardFields.FIX44.name(tag) : null)
                .map(name -> name + " (" + tag + "): is not supported " + where + ", leave it out");
    }

    private String filter(final String text, final String type) {
        final Map<Integer, Pattern> descriptive = DescriptiveFields.of(type);
        final boolean isCancel =
                type.equals(MsgType.ORDER_CANCEL_REQUEST) || type.equals(MsgType.ORDER_MASS_CANCEL_REQUEST);
        final int end = text.length() - CHECKSUM_LENGTH;
        final StringBuilder kept = new StringBuilder(text.length());
        int removedSum = 0;
        String value = "";
        int start = 0;
        while (start < end) {
            final int equals = text.indexOf('=', start);
            final int tag = Integer.parseInt(text, start, equals, DECIMAL);
            final int delimiter = endOfValue(text, equals + 1, StandardFields.FIX44.isData(tag) ? value : "");
            value = text.substring(equals + 1, delimiter);
            final Pattern values = descriptive.get(tag);
            if (values != null && values.matcher(value).matches() || isCancel && !isReadInCancel(type, tag)) {
                for (int i = start; i <= delimiter; i++) {
                    removedSum += text.charAt(i);
                }
            } else {
                kept.append(text, start, delimiter + 1);
            }
            start = delimiter + 1;
        }
        if (kept.length() == end) {
            return text;
        }
        final int checksum = Integer.parseInt(text, end + "10=".length(), text.length() - 1, DECIMAL);
        return kept.append(WireText.checksumField(checksum - removedSum)).toString();
    }

    /** Reducing risk must always work, so a cancel ignores every field that does not select its orders. */
    private boolean isReadInCancel(final String type, final int tag) {
        return dictionary.isHeaderField(tag) || dictionary.isMsgField(type, tag);
    }

    /** Returns the position of the delimiter behind a value. A stated length counts only if it fits the message. */
    private static int endOfValue(final String text, final int start, final String statedLength) {
        if (!statedLength.isEmpty() && statedLength.matches("[0-9]{1,5}")) {
            final int end = start + Integer.parseInt(statedLength);
            if (end < text.length() - CHECKSUM_LENGTH && text.charAt(end) == SOH) {
                return end;
            }
        }
        return text.indexOf(SOH, start);
    }
}
