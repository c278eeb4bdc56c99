package io.unidatum.exchange.cli.envfile;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One statement of a settings file.
 *
 * @param line the one-based number of the line on which the statement begins.
 * @param text the statement as it was written.
 * @param name the variable's name, or an empty string if it is missing.
 * @param value the assigned value, or null if it is missing or the statement has a fatal defect.
 * @param defect the syntax problem, or null if there is none.
 */
public record Assignment(int line, String text, String name, String value, Defect defect) {
    private static final Pattern NAME = Pattern.compile("\\s*+[\\w.-]++\\s*+=\\s*+");

    /** Returns the text after {@code NAME=}, or empty if the statement has another form, such as an export. */
    public Optional<String> written() {
        final Matcher start = NAME.matcher(text);
        return start.lookingAt() ? Optional.of(text.substring(start.end())) : Optional.empty();
    }

    /** Omits the statement's text, which may contain a secret. */
    @Override
    public String toString() {
        return "line " + line;
    }
}
