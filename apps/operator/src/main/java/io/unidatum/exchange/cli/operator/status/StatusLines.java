package io.unidatum.exchange.cli.operator.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.node.standby.StandbyHealth;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.health.HeapHealth;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.io.PrintWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Queries processes on any host by address, and prints one status line for each. */
final class StatusLines {
    private static final int NAME_WIDTH = 14;
    private static final int ADDRESS_WIDTH = 22;

    private final List<Line> lines = new ArrayList<>();

    /** One process. {@code advice} is shown if it does not respond. */
    private record Line(String name, String endpoint, Health.Response response, String advice) {
        boolean isNode() {
            return name.startsWith("node-");
        }

        boolean isTooOld() {
            return isNode() && UpgradeWindow.excludes(response.node());
        }
    }

    void add(final String name, final String endpoint) {
        lines.add(new Line(name, endpoint, Health.of(endpoint), ""));
    }

    /** Adds a process whose address is not set, and which can therefore be sought only on this machine. */
    void addUnnamed(final String name, final String endpoint, final String setting) {
        lines.add(new Line(name, endpoint, Health.of(endpoint), ": start it, or set " + setting + " to its address"));
    }

    /** Adds the instances of a process by their host:port. */
    void addAll(final String name, final List<String> endpoints) {
        addUrls(
                name,
                endpoints.stream().map(each -> URI.create("http://" + each)).toList());
    }

    /** Adds the instances of a process. All but the first have their index appended to the name. */
    void addUrls(final String name, final List<URI> urls) {
        for (int i = 0; i < urls.size(); i++) {
            final URI url = urls.get(i);
            final Health.Response response = Health.get(url.resolve("/health").toString());
            lines.add(new Line(i == 0 ? name : name + "-" + i, url.getAuthority(), response, ""));
        }
    }

    boolean anyResponds() {
        return lines.stream().anyMatch(line -> line.response().code() != 0);
    }

    /** Prints the table, and returns whether all processes are healthy and the cluster has a leader. */
    boolean print(final PrintWriter out) {
        final String format =
                "%-" + width(Line::name, NAME_WIDTH) + "s %-" + width(Line::endpoint, ADDRESS_WIDTH) + "s %-9s %s%n";
        out.printf(format, "PROCESS", "ADDRESS", "STATUS", "");
        for (final Line line : lines) {
            final Health.Response response = line.response();
            final String status = response.summary().status();
            out.printf(format, line.name(), line.endpoint(), status.isEmpty() ? "DOWN" : status, details(line));
        }
        final List<String> problems = new ArrayList<>();
        lines.forEach(
                line -> ProcessVerdict.problem(line.name(), line.response()).ifPresent(problems::add));
        if (!hasLeader()) {
            problems.add("no node leads");
        }
        final boolean isHealthy = problems.isEmpty();
        out.println();
        if (lines.stream().anyMatch(Line::isTooOld)) {
            out.println(UpgradeWindow.ADVICE + ".");
        }
        if (!isHealthy) {
            out.println("Problems: " + String.join(", ", problems) + ".");
        }
        out.println("The exchange is " + verdict(isHealthy) + ".");
        return isHealthy;
    }

    /** The installers read these words, because a problem such as an empty fee reserve must not stop them. */
    private String verdict(final boolean isHealthy) {
        if (isHealthy) {
            return "healthy";
        }
        final boolean allServe = lines.stream().map(Line::response).allMatch(ProcessVerdict::isServing);
        return allServe && hasLeader() ? "not healthy, but all its processes are serving" : "not healthy";
    }

    private static String details(final Line line) {
        if (line.response().code() == 0) {
            return "does not answer" + line.advice();
        }
        return line.isNode() ? ofNode(line.response()) : ofOtherProcess(line.response());
    }

    /** A gateway can be degraded while every process is UP, so its line says which component it objects to. */
    private static String ofOtherProcess(final Health.Response response) {
        final List<String> parts = new ArrayList<>();
        parts.add(of(response.summary()) + causes(response));
        response.components().map(GatewayFindings::of).ifPresent(parts::addAll);
        if (!response.text("newest").isEmpty()) {
            parts.add("newest backup: " + response.text("newest"));
        }
        parts.removeIf(String::isEmpty);
        return oneLine(String.join("; ", parts));
    }

    private int width(final Function<Line, String> column, final int minimum) {
        return lines.stream().map(column).mapToInt(String::length).reduce(minimum, Math::max);
    }

    private boolean hasLeader() {
        return lines.stream().anyMatch(line -> line.response().node().isLeader());
    }

    private static Optional<String> heapProblem(final HealthSummary health) {
        return Optional.ofNullable(health.heap()).map(HeapHealth::problem);
    }

    /** Summarises a node's health, including the build and encoding version that a rolling upgrade depends on. */
    static String ofNode(final Health.Response response) {
        if (response.code() == 0) {
            return "does not answer";
        }
        final HealthSummary summary = response.summary();
        final StandbyHealth standby = HealthJson.readOrEmpty(response.body(), StandbyHealth.class);
        if (standby.isStandby()) {
            return of(summary) + ", " + standby.lagMs() + " ms behind, build " + text(standby.version());
        }
        final NodeHealth node = response.node();
        return summary.role().toLowerCase(Locale.ROOT) + ", sequence "
                + text(node.journal().lastSequence())
                + ", term " + text(node.consensus().term()) + ", build " + text(node.version())
                + ", encoding " + text(node.encodingVersion()) + " of " + text(node.knownEncodingVersion())
                + (UpgradeWindow.excludes(node) ? "; too old to run beside this build" : "")
                + ("WRONG".equals(node.flow().clock()) ? "; its clock is wrong" : "")
                + heapProblem(summary).map(problem -> "; " + problem).orElse("");
    }

    private static String text(final Object field) {
        return Objects.toString(field, "");
    }

    /** Summarises the health of a process other than a node. */
    static String of(final HealthSummary component) {
        final String facts = Stream.of(component.message(), component.problem(), component.reason())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .or(() -> heapProblem(component))
                .map(StatusLines::oneLine)
                .orElse("");
        final String role = component.role().toLowerCase(Locale.ROOT);
        return role.isEmpty() || facts.isEmpty() ? role + facts : role + ": " + facts;
    }

    /** Returns the causes that a process reports beside its message, which only names the parts that are not UP. */
    static String causes(final Health.Response response) {
        final StringBuilder causes = new StringBuilder();
        if (!response.summary().message().isEmpty()) {
            for (final JsonNode part : response.body()) {
                final String message = part.path("message").asText("");
                if (!message.isEmpty()
                        && !HealthStatus.UP.name().equals(part.path("status").asText())) {
                    causes.append("; ").append(oneLine(message));
                }
            }
        }
        for (final String field : List.of("postgresProblem", "journalProblem")) {
            if (!response.text(field).isEmpty()) {
                causes.append("; ").append(oneLine(response.text(field)));
            }
        }
        return causes.toString();
    }

    /** PostgreSQL's errors have several lines, which would break the table. */
    static String oneLine(final String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
