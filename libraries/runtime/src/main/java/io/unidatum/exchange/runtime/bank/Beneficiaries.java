package io.unidatum.exchange.runtime.bank;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Reads the name of whoever a withdrawal is to pay. Stateless. */
public final class Beneficiaries {
    /** The size of the journal's field. It holds the 140 characters of an ISO 20022 name in most alphabets. */
    private static final int MAX_BYTES = 280;

    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");

    /** Text copied from a web page may contain direction marks. Joiners are kept, because Persian names need them. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}&&[^\\u200c\\u200d]]");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\ufffd]");

    private Beneficiaries() {}

    /**
     * Returns the name on one line, with single spaces. It is empty for null.
     *
     * @throws IllegalArgumentException if it is too long or not printable. The message is for the customer.
     */
    public static String normalise(final String typed) {
        if (typed == null) {
            return "";
        }
        final String visible = INVISIBLE.matcher(typed).replaceAll("");
        final String name = BLANKS.matcher(visible).replaceAll(" ").strip();
        if (UNPRINTABLE.matcher(name).find()) {
            throw new IllegalArgumentException("the beneficiary has a character that cannot be printed");
        }
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the beneficiary is too long: it may take " + MAX_BYTES + " bytes of UTF-8");
        }
        return name;
    }
}
