package io.unidatum.exchange.cli.envfile;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How systemd reads a host's own files: with shell-style quotes, but without variables or trailing comments. */
public final class SystemdSyntax {
    private static final Pattern QUOTED = Pattern.compile("(?s)\\G(?:'([^']*+)'|\"((?:[^\"\\\\]|\\\\.)*+)\")\\s*");

    private SystemdSyntax() {}

    /** Returns the value that systemd puts into the environment, or empty if it ignores the statement. */
    public static Optional<String> value(final Assignment assignment) {
        return assignment.written().map(SystemdSyntax::unquote);
    }

    private static String unquote(final String text) {
        final StringBuilder value = new StringBuilder();
        final Matcher quoted = QUOTED.matcher(text);
        int position = 0;
        while (quoted.find()) {
            value.append(
                    quoted.group(1) != null ? quoted.group(1) : quoted.group(2).replaceAll("\\\\([\"\\\\`$])", "$1"));
            position = quoted.end();
        }
        return value + text.substring(position).strip().replaceAll("\\\\(.)", "$1");
    }
}
