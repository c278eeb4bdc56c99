package io.unidatum.exchange.cli.bank.statement;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Normalises the texts of a file, for comparisons and for messages. */
public final class Texts {
    static final int SHORT = 40;
    private static final Pattern BLANKS = Pattern.compile("[\\s\\u0085\\p{Z}]");
    private static final Pattern CONTROLS = Pattern.compile("\\p{Cc}");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern NOT_ASCII_WORD = Pattern.compile("[^A-Za-z0-9]");

    /** Banks' placeholders for a missing reference. */
    private static final Set<String> NO_REFERENCE =
            Set.of("", "0", "na", "none", "null", "nonref", "noref", "notprovided");

    private Texts() {}

    /**
     * Removes invisible characters and surrounding blanks, and turns line breaks into spaces. Other control characters
     * become visible, because they may be the remains of a minus sign.
     */
    public static String clean(final String text) {
        final String spaced =
                BLANKS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return CONTROLS.matcher(spaced).replaceAll("\uFFFD").strip();
    }

    /** Turns full-width letters and digits into ordinary ones, and composes accents. */
    public static String plain(final String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** Reduces a text to its letters and digits, in lower case and without accents. */
    public static String key(final String text) {
        final StringBuilder key = new StringBuilder();
        Normalizer.normalize(text, Normalizer.Form.NFKD)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .forEach(key::appendCodePoint);
        return key.toString().toLowerCase(Locale.ROOT).replace('ı', 'i');
    }

    /** Returns the {@link #key} of each text in a list that is separated by commas. */
    public static List<String> keys(final String list) {
        return Stream.of(list.split(","))
                .map(Texts::key)
                .filter(key -> !key.isEmpty())
                .toList();
    }

    /**
     * Reduces a text to its ASCII letters and digits, in lower case. These are the same in every encoding, and wherever
     * the lines are broken.
     */
    public static String identity(final String text) {
        final String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
        return NOT_ASCII_WORD.matcher(composed).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Whether a bank's reference says only that there is none. */
    public static boolean isPlaceholder(final String reference) {
        return NO_REFERENCE.contains(key(reference));
    }

    /** Quotes a text for a message, shortened if it is long. */
    public static String quote(final String text) {
        return "\"" + shorten(text, SHORT) + "\"";
    }

    /** Cuts a text after so many characters, but not within a surrogate pair. */
    static String shorten(final String text, final int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "...";
    }
}
