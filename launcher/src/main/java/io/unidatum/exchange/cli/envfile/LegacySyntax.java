package io.unidatum.exchange.cli.envfile;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How files were read before all of them had Compose's syntax. Existing secrets and paths can depend on it. */
public enum LegacySyntax {
    /** The settings file: any unquoted # began a comment, single quotes stayed, and nothing was replaced. */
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

    /** A host's own files, as systemd reads them: with a shell's quotes, but without variables or trailing comments. */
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

    /** The value that a statement had; empty if it was refused or ignored. */
    public Optional<String> value(final Assignment assignment) {
        final Matcher name = NAME.matcher(assignment.text());
        if (!name.lookingAt() || assignment.defect() == Defect.NOT_UTF_8) {
            return Optional.empty();
        }
        return Optional.ofNullable(unquote(assignment.text().substring(name.end())));
    }

    /** Whether a line that is no assignment was skipped without an error. */
    public boolean ignores(final Assignment assignment) {
        return this == SYSTEMD || assignment.text().startsWith("////");
    }

    abstract String unquote(String text);
}
