package io.unidatum.exchange.cli.envfile;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the variables in one value: {@code $NAME}, {@code ${NAME}}, {@code ${NAME:-default}} and similar forms. */
final class Interpolation {
    private static final int MAX_DEPTH = 16;
    private static final int MAX_LENGTH = 65_536;
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\$|\\{|[A-Za-z_]\\w*)");
    private static final Pattern BRACED = Pattern.compile("([A-Za-z_]\\w*)(?:(:?)([-+?])([^\\n]*))?");

    private final UnaryOperator<String> variables;
    private Defect defect;

    /** Creates an instance. {@code variables} returns a variable's value, or null if it is not set. */
    Interpolation(final UnaryOperator<String> variables) {
        this.variables = variables;
    }

    String apply(final String template) {
        return expand(template, 0);
    }

    /** The worst defect that was found, or null. */
    Defect defect() {
        return defect;
    }

    private String expand(final String template, final int depth) {
        final StringBuilder value = new StringBuilder();
        final Matcher reference = REFERENCE.matcher(template);
        int position = 0;
        while (reference.find(position)) {
            if (depth > MAX_DEPTH || value.length() > MAX_LENGTH) {
                return fail(Defect.TOO_LONG);
            }
            value.append(template, position, reference.start());
            position = reference.end();
            if (reference.group(1).equals("{")) {
                final int end = closingBrace(template, position);
                if (end < 0) {
                    return fail(Defect.INVALID_VARIABLE);
                }
                value.append(braced(template.substring(position, end), depth));
                position = end + 1;
            } else {
                value.append(reference.group(1).equals("$") ? "$" : variable(reference.group(1)));
            }
        }
        return value.append(template, position, template.length()).toString();
    }

    private String braced(final String expression, final int depth) {
        final Matcher parts = BRACED.matcher(expression);
        if (!parts.matches()) {
            return fail(Defect.INVALID_VARIABLE);
        }
        if (parts.group(3) == null) {
            return variable(expression);
        }
        final String value = variables.apply(parts.group(1));
        final boolean isSet = value != null && (parts.group(2).isEmpty() || !value.isEmpty());
        return switch (parts.group(3)) {
            case "-" -> isSet ? value : expand(parts.group(4), depth + 1);
            case "+" -> isSet ? expand(parts.group(4), depth + 1) : "";
            default -> isSet ? value : fail(Defect.REQUIRED_VARIABLE);
        };
    }

    private String variable(final String name) {
        final String value = variables.apply(name);
        return value == null ? fail(Defect.UNSET_VARIABLE) : value;
    }

    private String fail(final Defect found) {
        if (defect == null || !defect.isFatal()) {
            defect = found;
        }
        return "";
    }

    private static int closingBrace(final String template, final int from) {
        int open = 1;
        for (int i = from; i < template.length(); i++) {
            if (template.charAt(i) == '{') {
                open++;
            } else if (template.charAt(i) == '}' && --open == 0) {
                return i;
            }
        }
        return -1;
    }
}
