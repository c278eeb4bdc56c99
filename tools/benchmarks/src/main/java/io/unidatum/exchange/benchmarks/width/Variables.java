package io.unidatum.exchange.benchmarks.width;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of the {@code $names} in {@code cases.txt}. Not thread safe. */
final class Variables {
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Pattern GROUP = Pattern.compile("\\(\\?<(\\w+)>");

    private final Map<String, String> values;

    Variables(final Map<String, String> values) {
        this.values = new HashMap<>(values);
    }

    void set(final String name, final String value) {
        values.put(name, value);
    }

    /** Sets a variable for each named group of a match. */
    void capture(final Matcher match) {
        GROUP.matcher(match.pattern().pattern())
                .results()
                .forEach(group -> set(group.group(1), match.group(group.group(1))));
    }

    /** Replaces the variables that have a value, and leaves the others. */
    String expand(final String text) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }
}
