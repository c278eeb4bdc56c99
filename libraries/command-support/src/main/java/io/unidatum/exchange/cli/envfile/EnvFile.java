package io.unidatum.exchange.cli.envfile;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parsed settings file. A defective statement is recorded, and parsing continues on the next line. */
public final class EnvFile {
    private static final Pattern NAME = Pattern.compile("\\h*+(?:export\\h++)?([\\w.\\-\\[\\]]++)\\h*+([=:]|$)(\\h*+)");
    private static final Pattern NO_STATEMENT = Pattern.compile("[\\h\\s]*+(#.*)?", Pattern.DOTALL);
    private static final Pattern COMMENT = Pattern.compile("[ \\t]#");
    private static final Pattern TRAILING_SPACE = Pattern.compile("(?<!\\h)\\h++$");
    private static final Pattern TYPOGRAPHIC_QUOTE = Pattern.compile("[«»‹›\\u2018-\\u201F]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(0[0-3][0-7]{2}|.)", Pattern.DOTALL);

    /** Detects an assignment inside a quoted value, which indicates a missing closing quote. */
    private static final Pattern SWALLOWED_SETTING = Pattern.compile("\\n[A-Z]+_[A-Z_]+=");

    private static final String ESCAPE_LETTERS = "abfnrtv\"\\";
    private static final String ESCAPED_CHARACTERS = "\007\b\f\n\r\t\013\"\\";
    private static final int OCTAL = 8;

    private final String text;
    private final Map<String, String> environment;
    private final Map<String, String> values = new HashMap<>();
    private final Set<String> referenced = new HashSet<>();
    private final List<Assignment> assignments = new ArrayList<>();
    private int position;
    private int line = 1;

    private EnvFile(final String text, final Map<String, String> environment) {
        this.text = text;
        this.environment = environment;
    }

    /**
     * Parses a file. Variable references are resolved from the environment first, and then from earlier lines of the
     * file. Never throws.
     */
    public static EnvFile parse(final byte[] content, final Map<String, String> environment) {
        final String text = new String(content, StandardCharsets.UTF_8)
                .replaceFirst("^\uFEFF", "")
                .replaceAll("\r\n?", "\n");
        final EnvFile file = new EnvFile(text + "\n", environment);
        while (file.position < text.length()) {
            file.readStatement();
        }
        return file;
    }

    public List<Assignment> assignments() {
        return assignments;
    }

    /** Whether any value uses this name as a variable. */
    public boolean refersTo(final String name) {
        return referenced.contains(name);
    }

    private void readStatement() {
        String statement = restOfLine(position);
        if (!NO_STATEMENT.matcher(statement).matches()) {
            final Assignment assignment = assignment(statement);
            assignments.add(assignment);
            if (assignment.value() != null) {
                values.put(assignment.name(), assignment.value());
            }
            statement = assignment.text();
        }
        position += statement.length() + 1;
        line += statement.split("\n", -1).length;
    }

    private Assignment assignment(final String firstLine) {
        final Matcher start = NAME.matcher(firstLine);
        if (!start.lookingAt()) {
            return defective("", isGarbled(firstLine) ? Defect.NOT_UTF_8 : Defect.NOT_AN_ASSIGNMENT);
        }
        final String name = start.group(1);
        if (start.group(2).isEmpty()) {
            return new Assignment(line, firstLine, name, null, null);
        }
        if (firstLine.startsWith("'", start.end()) || firstLine.startsWith("\"", start.end())) {
            return quoted(name, position + start.end());
        }
        final Matcher comment = COMMENT.matcher(firstLine);
        final boolean hasComment = comment.find(start.end(2));
        final int end = hasComment ? Math.max(start.end(), comment.start()) : firstLine.length();
        final String template =
                TRAILING_SPACE.matcher(firstLine.substring(start.end(), end)).replaceFirst("");
        final boolean isAmbiguous = hasComment && (template.isEmpty() || firstLine.charAt(end) == '\t');
        if (TYPOGRAPHIC_QUOTE.matcher(template).lookingAt()) {
            return interpolated(firstLine, name, template, Defect.TYPOGRAPHIC_QUOTES);
        }
        return interpolated(firstLine, name, template, isAmbiguous ? Defect.AMBIGUOUS_COMMENT : null);
    }

    private Assignment quoted(final String name, final int opening) {
        final char quote = text.charAt(opening);
        int closing = opening + 1;
        while (closing < text.length() && text.charAt(closing) != quote) {
            closing += text.charAt(closing) == '\\' ? 2 : 1;
        }
        if (closing >= text.length()
                || SWALLOWED_SETTING.matcher(text).region(opening, closing).find()) {
            return defective(name, Defect.UNCLOSED_QUOTE);
        }
        final String content = text.substring(opening + 1, closing);
        final String rest = restOfLine(closing + 1);
        if (!NO_STATEMENT.matcher(rest).matches()) {
            return defective(name, content.contains("\n") ? Defect.UNCLOSED_QUOTE : Defect.TEXT_AFTER_QUOTE);
        }
        final String template = quote == '"'
                ? ESCAPE.matcher(content).replaceAll(escape -> Matcher.quoteReplacement(unescape(escape.group(1))))
                : content.replace("\\'", "'").replace("$", "$$");
        return interpolated(text.substring(position, closing + 1) + rest, name, template, null);
    }

    private static String unescape(final String escape) {
        if (escape.startsWith("0") && escape.length() > 1) {
            return Character.toString(Integer.parseInt(escape, OCTAL));
        }
        final int index = ESCAPE_LETTERS.indexOf(escape);
        if (index >= 0) {
            return ESCAPED_CHARACTERS.substring(index, index + 1);
        }
        return escape.equals("$") ? "$$" : "\\" + escape;
    }

    private Assignment interpolated(
            final String statement, final String name, final String template, final Defect known) {
        if (isGarbled(template)) {
            return new Assignment(line, statement, name, null, Defect.NOT_UTF_8);
        }
        final Interpolation interpolation = new Interpolation(this::variable);
        final String value = interpolation.apply(template);
        final Defect defect = interpolation.defect() == null ? known : interpolation.defect();
        return new Assignment(line, statement, name, defect != null && defect.isFatal() ? null : value, defect);
    }

    private String variable(final String name) {
        referenced.add(name);
        return environment.getOrDefault(name, values.get(name));
    }

    private Assignment defective(final String name, final Defect defect) {
        return new Assignment(line, restOfLine(position), name, null, defect);
    }

    private String restOfLine(final int from) {
        return text.substring(from, text.indexOf('\n', from));
    }

    /** Detects a wrong encoding. Read as UTF-8, Latin-1 yields replacement characters and UTF-16 yields NULs. */
    private static boolean isGarbled(final String text) {
        return text.indexOf('\uFFFD') >= 0 || text.indexOf(0) >= 0;
    }
}
