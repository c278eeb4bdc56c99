package io.unidatum.exchange.runtime.settings;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads a path that an operator has typed. A leading tilde or quote would name a folder below the working folder. The
 * tilde is not expanded, because commands, services and containers read one file as users with different home folders.
 * {@code deploy/settings.sh} has the same rule.
 */
public final class PathText {
    /** Completes the phrase "must be ...". */
    public static final String ALLOWED =
            "a path that does not begin with ~ or a quotation mark: write it out from /, or begin it with ./";

    /** The single quote is missing, because earlier releases kept it in a path, and data may lie there. */
    private static final Pattern MISREAD = Pattern.compile("[~\"«»‹›\\u2018-\\u201F]");

    private PathText() {}

    public static boolean isMisread(final String text) {
        return MISREAD.matcher(text).lookingAt();
    }

    /** Throws {@link IllegalArgumentException} if the text is no path, or would be misread. */
    public static Path parse(final String text) {
        Checks.check(!isMisread(text), "must be " + ALLOWED);
        return Path.of(text);
    }
}
