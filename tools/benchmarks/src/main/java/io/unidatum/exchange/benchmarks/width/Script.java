package io.unidatum.exchange.benchmarks.width;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Steps that are repeated together, because later ones may need or undo the effects of earlier ones. */
public record Script(List<Step> steps, int maxRepetitions) {
    /** Six steps of this many repetitions fit the burst of messages that a WebSocket may send. */
    private static final int MAX_REPETITIONS = 31;

    /** Returns the scripts of {@code cases.txt}. */
    public static List<Script> all() throws IOException {
        try (InputStream cases = Script.class.getResourceAsStream("cases.txt")) {
            return parse(new String(cases.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Parses the format that {@code cases.txt} describes. */
    static List<Script> parse(final String text) {
        final Variables texts = new Variables(Map.of());
        final List<Script> scripts = new ArrayList<>();

        for (final String block : text.split("\n\n")) {
            final List<Step> steps = new ArrayList<>();
            int maxRepetitions = MAX_REPETITIONS;
            for (final String line :
                    block.lines().filter(line -> !line.startsWith("#")).toList()) {
                final String[] words = texts.expand(line).split(" +", 2);
                if (words[0].equals("let")) {
                    final String[] definition = words[1].split(" ", 2);
                    texts.set(definition[0], definition[1]);
                } else if (words[0].equals("times")) {
                    maxRepetitions = Integer.parseInt(words[1]);
                } else {
                    final String[] sides = words[1].split(" +=> ", 2);
                    steps.add(new Step(words[0], sides[0], sides.length == 1 ? "" : sides[1]));
                }
            }
            if (!steps.isEmpty()) {
                scripts.add(new Script(steps, maxRepetitions));
            }
        }

        return scripts;
    }

    /** Whether the expression occurs in the name of any step. */
    boolean isSelectedBy(final Pattern operations) {
        return steps.stream().anyMatch(step -> operations.matcher(step.name()).find());
    }
}
