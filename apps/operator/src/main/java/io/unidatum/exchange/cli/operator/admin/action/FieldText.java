package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.IntPredicate;

/**
 * Checks that a text fits a command's field. An encoder would fail without naming the field, or replace characters
 * silently. Each method takes the field's name with its article, such as {@code a reason}, and returns the text.
 */
public final class FieldText {
    private FieldText() {}

    static String ascii(final String what, final String text, final int maxLength) {
        final String rule = what + " is at most " + maxLength + " printable ASCII characters";
        requireCharacters(rule, text, character -> character >= ' ' && character <= '~');
        return requireLength(rule, text, text.length(), maxLength);
    }

    public static String utf8(final String what, final String text, final int maxBytes) {
        final String rule = what + " is at most " + maxBytes + " bytes of printable UTF-8";
        decoded(what, text);
        requireCharacters(
                rule,
                text,
                character -> !Character.isISOControl(character) && Character.getType(character) != Character.SURROGATE);
        return requireLength(rule, text, text.getBytes(StandardCharsets.UTF_8).length, maxBytes);
    }

    /** Checks an argument, which Java reads in the locale's encoding, replacing the bytes that it cannot decode. */
    public static String decoded(final String what, final String text) {
        if (text.indexOf('\uFFFD') >= 0) {
            throw new UserError(what + " has characters that this locale lacks: set LANG=C.UTF-8");
        }
        return text;
    }

    /** Checks a name that consists of upper-case ASCII letters and digits. */
    public static String ticker(final String what, final String text, final int maxLength) {
        final String rule = what + " is 1 to " + maxLength + " upper-case letters and digits";
        requireCharacters(
                rule, text, character -> character >= 'A' && character <= 'Z' || character >= '0' && character <= '9');
        if (text.isEmpty()) {
            throw new UserError(rule + ": this one is empty");
        }
        return requireLength(rule, text, text.length(), maxLength);
    }

    private static void requireCharacters(final String rule, final String text, final IntPredicate isAllowed) {
        text.codePoints().filter(isAllowed.negate()).findFirst().ifPresent(character -> {
            throw new UserError(rule + ": this one contains " + name(character));
        });
    }

    private static String requireLength(final String rule, final String text, final int length, final int maxLength) {
        if (length > maxLength) {
            throw new UserError(rule + ": this one has " + length);
        }
        return text;
    }

    /** Adds the code of a character that is not ASCII, because it may be invisible or look like another one. */
    private static String name(final int character) {
        final String code = String.format(Locale.ROOT, "U+%04X", character);
        if (Character.isISOControl(character)) {
            return "the control character " + code;
        }
        return "'" + Character.toString(character) + "'" + (character <= '~' ? "" : " (" + code + ")");
    }
}
