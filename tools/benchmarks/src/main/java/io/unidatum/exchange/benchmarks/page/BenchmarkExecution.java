package io.unidatum.exchange.benchmarks.page;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One execution of a benchmark.
 *
 * @param name the name in {@code steps.txt}, which all rounds share.
 */
record BenchmarkExecution(String name, int round, String benchmark, Map<String, String> settings) {
    private static final Pattern LINE =
            Pattern.compile("(?<name>\\w+) +(?<rounds>[1-9]) +(?<benchmark>\\w+)(?<settings>( +\\w+=\\S+)*) *");
    private static final Pattern SETTING = Pattern.compile("(\\w+)=(\\S+)");

    /** Parses the content of {@code steps.txt}, and returns the steps in the order in which they run. */
    static List<BenchmarkExecution> parse(final String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .flatMap(line -> parseLine(line).stream())
                .toList();
    }

    /** Returns a name that is unique within a run. */
    String id() {
        return name + "-" + round;
    }

    /** Returns the arguments of {@code make} that run this step alone. */
    String command() {
        return settings.entrySet().stream()
                .map(setting -> " " + setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining("", "bench NAME=" + benchmark, ""));
    }

    private static List<BenchmarkExecution> parseLine(final String line) {
        final Matcher columns = LINE.matcher(line);
        if (!columns.matches()) {
            throw new IllegalArgumentException("steps.txt has a malformed line: " + line);
        }
        final String name = columns.group("name");
        final String benchmark = columns.group("benchmark");
        final Map<String, String> settings = new LinkedHashMap<>();
        SETTING.matcher(columns.group("settings"))
                .results()
                .forEach(setting -> settings.put(setting.group(1), setting.group(2)));

        final List<BenchmarkExecution> steps = new ArrayList<>();
        for (int round = 1; round <= Integer.parseInt(columns.group("rounds")); round++) {
            steps.add(new BenchmarkExecution(name, round, benchmark, settings));
        }
        return steps;
    }
}
