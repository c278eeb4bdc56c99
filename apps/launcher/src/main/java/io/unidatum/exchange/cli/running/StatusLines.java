package io.unidatum.exchange.cli.running;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Queries processes on any host by address, and prints one status line for each. */
final class StatusLines {
    private static final String LINE = "%-14s %-22s %-9s %s%n";

    private final List<Line> lines = new ArrayList<>();

    private record Line(String name, String endpoint, Health.Answer response) {
        boolean isNode() {
            return name.startsWith("node-");
        }
    }

    void add(final String name, final String endpoint) {
        lines.add(new Line(name, endpoint, Health.of(endpoint)));
    }

    /** Adds the instances of a process. All but the first have their index appended to the name. */
    void addAll(final String name, final List<String> endpoints) {
        for (int i = 0; i < endpoints.size(); i++) {
            add(i == 0 ? name : name + "-" + i, endpoints.get(i));
        }
    }

    boolean anyResponds() {
        return lines.stream().anyMatch(line -> line.response().code() != 0);
    }

    /** Prints the table, and returns whether all processes are healthy and the cluster has a leader. */
    boolean print(final PrintWriter out) {
        out.printf(LINE, "PROCESS", "ADDRESS", "STATUS", "");
        for (final Line line : lines) {
            final Health.Answer response = line.response();
            final String status = response.text("status");
            out.printf(
                    LINE,
                    line.name(),
                    line.endpoint(),
                    status.isEmpty() ? "DOWN" : status,
                    response.code() == 0 || line.isNode() ? ofNode(response) : of(response.body()));
        }
        final boolean isHealthy = lines.stream()
                        .allMatch(line -> line.response().ok()
                                && !isStarved(line.response().body()))
                && lines.stream().anyMatch(line -> line.response().text("role").equals("LEADER"));
        out.println();
        out.println("The exchange is " + (isHealthy ? "healthy." : "not healthy."));
        return isHealthy;
    }

    static boolean isStarved(final JsonNode health) {
        return Health.heapOf(health).path("starved").asBoolean();
    }

    private static Optional<String> heapProblem(final JsonNode health) {
        return Optional.ofNullable(Health.heapOf(health).path("problem").textValue());
    }

    /** Summarises a node's health, including the build and encoding version that a rolling upgrade depends on. */
    static String ofNode(final Health.Answer node) {
        if (node.body().has("lagMs")) {
            return of(node.body()) + ", " + node.text("lagMs") + " ms behind, build " + node.text("version");
        }
        return node.code() == 0
                ? "does not answer"
                : node.text("role").toLowerCase(Locale.ROOT) + ", sequence " + node.text("lastSequence") + ", term "
                        + node.text("term") + ", build " + node.text("version") + ", encoding "
                        + node.text("encodingVersion") + " of " + node.text("knownEncodingVersion")
                        + heapProblem(node.body())
                                .map(problem -> "; " + problem)
                                .orElse("");
    }

    /** Summarises the health of a process other than a node. */
    static String of(final JsonNode component) {
        final String facts = Stream.of("message", "problem", "reason")
                .map(name -> component.path(name).asText(""))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .or(() -> heapProblem(component))
                .orElse("");
        final String role = component.path("role").asText("").toLowerCase(Locale.ROOT);
        return role.isEmpty() || facts.isEmpty() ? role + facts : role + ": " + facts;
    }
}
