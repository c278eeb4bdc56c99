package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.order.DepositEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Validates the optional texts that people read: references, beneficiaries, labels and display names. They may have
 * the same characters as {@link AccountNames}.
 */
public final class ReadableTexts {
    /** Maximum length of a reference or a beneficiary, in bytes of UTF-8. */
    public static final int MAX_PAYMENT_TEXT_LENGTH = DepositEncoder.referenceLength();

    /** Maximum length of a label or a display name, in bytes of UTF-8. */
    public static final int MAX_LABEL_LENGTH = DepositEncoder.labelLength();

    /** The null value of a text field in a command that changes a setting. It is not a valid text. */
    public static final String OMITTED = "\177";

    private ReadableTexts() {}

    /** Whether a text is empty, or is printable and takes at most so many bytes in UTF-8. */
    public static boolean isValid(final String text, final int maxLength) {
        return text.isEmpty()
                || text.getBytes(StandardCharsets.UTF_8).length <= maxLength && AccountNames.isPrintable(text);
    }
}
