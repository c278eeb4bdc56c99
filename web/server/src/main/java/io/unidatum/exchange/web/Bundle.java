package io.unidatum.exchange.web;

import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bundles a JavaScript module and its imports into one file, because round trips cost more than bytes on a slow
 * connection.
 *
 * <p>Each module is wrapped in a function and otherwise left as written. This preserves module semantics provided that
 * modules use named imports, export only constants, functions and classes, and form no cycle. Anything else is
 * rejected.
 */
final class Bundle {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import \\{([^}]*)} from '([^']+)';$");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ((?:const|class|(?:async )?function) (\\w+))");
    private static final Pattern UNKNOWN = Pattern.compile("(?m)^(import|export) .*");
    private static final Pattern STYLE_IMPORT = Pattern.compile("(?m)^@import \"([^\"]+)\";$");

    private final UnaryOperator<String> source;
    private final Map<String, String> variables = new HashMap<>();
    private final Set<String> begun = new HashSet<>();
    private final StringBuilder script = new StringBuilder();

    private Bundle(final UnaryOperator<String> source) {
        this.source = source;
    }

    /** Bundles a module with its imports. {@code source} maps a file name to its text. */
    static String script(final String name, final UnaryOperator<String> source) {
        final Bundle bundle = new Bundle(source);
        final String main = bundle.linked(name, source.apply(name));
        return bundle.script + main;
    }

    /** Returns a style sheet with its imports inlined. */
    static String style(final String name, final UnaryOperator<String> source) {
        return STYLE_IMPORT
                .matcher(source.apply(name))
                .replaceAll(found -> Matcher.quoteReplacement(source.apply(beside(name, found.group(1)))));
    }

    /** The names of the modules that this one imports. */
    static List<String> importsOf(final String name, final String text) {
        return IMPORT.matcher(text)
                .results()
                .map(found -> beside(name, found.group(2)))
                .toList();
    }

    private String linked(final String name, final String text) {
        if (!begun.add(name)) {
            throw new IllegalStateException("modules import each other in a cycle: " + name);
        }
        final String imported = IMPORT.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement("const {"
                        + found.group(1).replace(" as ", ": ") + "} = " + add(beside(name, found.group(2))) + ";"));
        final String body = EXPORT.matcher(imported).replaceAll("$1");
        final Matcher unknown = UNKNOWN.matcher(body);
        if (unknown.find()) {
            throw new IllegalStateException(name + " cannot be bundled: " + unknown.group());
        }
        return body;
    }

    private String add(final String name) {
        if (!variables.containsKey(name)) {
            final String text = source.apply(name);
            final String body = linked(name, text);
            final List<String> exports =
                    EXPORT.matcher(text).results().map(found -> found.group(2)).toList();
            variables.put(name, "$" + variables.size());
            script.append("// %s\nconst %s = (() => {\n%sreturn { %s };\n})();\n"
                    .formatted(name, variables.get(name), body, String.join(", ", exports)));
        }
        return variables.get(name);
    }

    private static String beside(final String name, final String other) {
        return URI.create(name).resolve(other).toString();
    }
}
