package io.unidatum.exchange.cli.envfile;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntaxes that earlier versions used instead of Compose's. Existing secrets and paths may depend on them. */
public enum LegacySyntax {
    /**
     * The old settings file syntax: any unquoted # starts a comment, single quotes are literal, and variables are not
     * expanded.
     */
    DOTENV {
        @Override
        String unquote(final String text) {
            final Matcher parts = DOTENV_VALUE.matcher(text);
            final String value = parts.matches() ? parts.group(1).trim() : text;
            if (!value.startsWith("\"") && !value.endsWith("\"")) {
                return value;
            }
            return value.matches("(?s)\".*\"") ? value.substring(1, value.length() - 1) : null;
        }
    },

    /** The systemd syntax of per-host files: shell-style quotes, but no variables or trailing comments. */
    SYSTEMD {
        @Override
        String unquote(final String text) {
            final StringBuilder value = new StringBuilder();
            final Matcher quoted = SYSTEMD_QUOTES.matcher(text);
            int position = 0;
            while (quoted.find()) {
                value.append(
                        quoted.group(1) != null
                                ? quoted.group(1)
                                : quoted.group(2).replaceAll("\\\\([\"\\\\`$])", "$1"));
                position = quoted.end();
            }
            return value + text.substring(position).strip().replaceAll("\\\\(.)", "$1");
        }
    };

    private static final Pattern NAME = Pattern.compile("\\s*+[\\w.-]++\\s*+=\\s*+");
    private static final Pattern DOTENV_VALUE = Pattern.compile("(?s)('[^']*+'|\"[^\"]*+\"|[^#]*+)\\s*+(#.*)?");
    private static final Pattern SYSTEMD_QUOTES =
            Pattern.compile("(?s)\\G(?:'([^']*+)'|\"((?:[^\"\\\\]|\\\\.)*+)\")\\s*");

    /** Returns the statement's value in this syntax, or empty if the syntax rejects or ignores it. */
    public Optional<String> value(final Assignment assignment) {
        final Matcher name = NAME.matcher(assignment.text());
        if (!name.lookingAt() || assignment.defect() == Defect.NOT_UTF_8) {
            return Optional.empty();
        }
        return Optional.ofNullable(unquote(assignment.text().substring(name.end())));
    }

    /** Returns whether this syntax silently skips the malformed line. */
    public boolean ignores(final Assignment assignment) {
        return this == SYSTEMD || assignment.text().startsWith("////");
    }

    abstract String unquote(String text);
}
