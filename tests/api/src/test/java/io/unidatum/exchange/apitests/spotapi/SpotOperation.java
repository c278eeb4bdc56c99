package io.unidatum.exchange.apitests.spotapi;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** An operation of {@code spot-parameters.txt}, which explains the format. */
record SpotOperation(String access, String verb, String path, String method, String valid, List<Probe> probes) {
    enum Treatment {
        OBEYED,
        DESCRIPTIVE,
        REFUSED
    }

    /**
     * One value of one parameter.
     *
     * @param code the error by which an obeyed parameter shows its effect, or 0.
     * @param owner the method of the operation that lists the probe.
     */
    record Probe(Treatment treatment, String change, int code, String given, String owner) {
        String parameter() {
            return change.substring(0, change.indexOf('='));
        }
    }

    static List<SpotOperation> readAll() throws IOException {
        final String text;
        try (InputStream file = SpotOperation.class.getResourceAsStream("/spot-parameters.txt")) {
            text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        final Map<String, SpotOperation> all = new LinkedHashMap<>();
        SpotOperation last = null;
        for (final String line : text.lines().toList()) {
            final String[] words = line.strip().split(" ");
            if (line.isBlank() || words[0].equals("#")) {
                continue;
            }
            if (!line.startsWith(" ")) {
                final String valid = words.length > 4 ? words[4] : "";
                last = new SpotOperation(words[0], words[1], words[2], words[3], valid, new ArrayList<>());
                all.put(last.method, last);
            } else if (words[0].equals("as")) {
                last.inherit(all.get(words[1]));
            } else {
                last.add(line.strip());
            }
        }
        return List.copyOf(all.values());
    }

    boolean isSigned() {
        return !access.equals("public");
    }

    boolean isDryRun() {
        return access.equals("dry-run");
    }

    boolean isCommand() {
        return !verb.equals("GET");
    }

    boolean isCancel() {
        return verb.equals("DELETE");
    }

    /** Returns the valid request with changes, in which an empty value removes a parameter. */
    Map<String, String> request(final String... changes) {
        final Map<String, String> parameters = new LinkedHashMap<>();
        for (final String pair : (valid + "&" + String.join("&", changes)).split("&")) {
            if (!pair.isEmpty()) {
                final String[] parts = pair.split("=", 2);
                parameters.put(parts[0], parts[1]);
            }
        }
        parameters.values().removeIf(String::isEmpty);
        return parameters;
    }

    /** Takes over another operation's probes, except for parameters that already have one here. */
    private void inherit(final SpotOperation other) {
        final List<String> own = probes.stream().map(Probe::parameter).toList();
        other.probes.stream().filter(probe -> !own.contains(probe.parameter())).forEach(probes::add);
    }

    private void add(final String line) {
        final String[] halves = line.split(" given ");
        final String given = halves.length > 1 ? halves[1] : "";
        final String[] words = halves[0].split(" ");
        final Treatment treatment = Treatment.valueOf(words[0].toUpperCase(Locale.ROOT));
        Stream.of(words).skip(1).flatMap(SpotOperation::withEachPrefix).forEach(word -> {
            final String[] parts = word.split("!");
            probes.add(
                    new Probe(treatment, parts[0], parts.length > 1 ? Integer.parseInt(parts[1]) : 0, given, method));
        });
    }

    private static Stream<String> withEachPrefix(final String word) {
        final int end = word.indexOf(']');
        return end < 0
                ? Stream.of(word)
                : Stream.of(word.substring(1, end).split(",")).map(prefix -> prefix + word.substring(end + 1));
    }

    @Override
    public String toString() {
        return method;
    }
}
