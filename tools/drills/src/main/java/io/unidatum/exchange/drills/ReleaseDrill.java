package io.unidatum.exchange.drills;

import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;

/** Runs short forms of the drills that a release must pass, one after the other, and prints one table. */
final class ReleaseDrill {
    /** The commit of the last release. The script {@code .ci/public-api} reads it from this line. */
    private static final String LAST_RELEASE = "1f3bc3887";

    static final List<String> SETTINGS = List.of(
            "PARTS   drills to run, separated by commas; default: all",
            "FROM    the build to upgrade from: a commit, or a distribution's folder; default: " + LAST_RELEASE,
            "RATE    requests per second; default: each drill measures what this machine sustains",
            "SEED    seed of every drill; default: random",
            "FOLDER  keep logs and all state there; default: a temporary folder, with the state of failed drills");

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Includes the time to compile the older build. */
    private static final Duration UPGRADE_LIMIT = Duration.ofMinutes(25);

    private ReleaseDrill() {}

    static int run(final String name) throws IOException, InterruptedException {
        final List<ReleasePart> all = parts(System.getenv().getOrDefault("FROM", ""));
        final List<ReleasePart> chosen = select(all, System.getenv().getOrDefault("PARTS", ""));
        final DrillConsole console = new DrillConsole(name);
        // The folder is not closed, because the logs must outlive the run.
        final DrillOutcome outcome = runParts(chosen, DrillSettings.launcher(), DrillFolder.create(name), console);
        if (chosen.size() < all.size()) {
            console.plain(
                    "PARTS selected " + chosen.size() + " of the " + all.size() + " drills that a release needs.");
        }
        return outcome.exitCode();
    }

    static List<ReleasePart> parts(final String from) {
        return List.of(
                new ReleasePart(
                        "consensus",
                        LIMIT,
                        Map.of("MINUTES", "2", "RUNS", "", "CASE", "", "MEMBERS", "", "WITHOUT", "")),
                new ReleasePart("leader-kill", LIMIT, Map.of("DRILLS", "5")),
                new ReleasePart("leader-handover", LIMIT, Map.of("DRILLS", "3")),
                new ReleasePart("false-elections", LIMIT, Map.of("MINUTES", "2")),
                new ReleasePart("power-cut", LIMIT, Map.of("DRILLS", "2")),
                new ReleasePart("damaged-file", LIMIT, Map.of("DRILLS", "3")),
                new ReleasePart("slow-disk", LIMIT, Map.of("DRILLS", "1")),
                new ReleasePart("site-loss", LIMIT, Map.of("ACCOUNTS", "5")),
                new ReleasePart("upgrade", UPGRADE_LIMIT, Map.of("FROM", from.isBlank() ? LAST_RELEASE : from)));
    }

    /**
     * Selects parts, in the order in which they are named.
     *
     * @param names separated by commas; blank for all.
     * @throws IllegalArgumentException if a name is unknown.
     */
    static List<ReleasePart> select(final List<ReleasePart> all, final String names) {
        if (names.isBlank()) {
            return all;
        }
        final List<String> known = all.stream().map(ReleasePart::name).toList();
        final List<ReleasePart> chosen = new ArrayList<>();
        for (final String name : names.split(",", -1)) {
            final int index = known.indexOf(name.strip());
            if (index < 0) {
                throw new IllegalArgumentException("PARTS: '" + name + "' is not one of " + String.join(", ", known));
            }
            chosen.add(all.get(index));
        }
        return chosen.stream().distinct().toList();
    }

    /** Runs every part, even after a failure, and returns the worst outcome. */
    static DrillOutcome runParts(
            final List<ReleasePart> parts, final Path launcher, final DrillFolder folder, final DrillConsole console)
            throws InterruptedException {
        final List<PartResult> results = new ArrayList<>();
        for (final ReleasePart part : parts) {
            console.line(part.name() + " starts; its log is " + part.log(folder.path()));
            final PartResult result = part.run(launcher, folder.path());
            console.line(part.name() + ": " + result.status().label());
            results.add(result);
            if (result.hasPassed() && folder.temporary()) {
                erase(part.data(folder.path()), console);
            }
        }
        return report(results, folder.path(), console);
    }

    private static void erase(final Path data, final DrillConsole console) {
        try {
            if (Files.exists(data)) {
                PathUtils.deleteDirectory(data);
            }
        } catch (final IOException | UncheckedIOException ex) {
            console.line(data + " could not be erased: " + ex);
        }
    }

    private static DrillOutcome report(final List<PartResult> results, final Path folder, final DrillConsole console) {
        final List<PartResult> others =
                results.stream().filter(result -> !result.hasPassed()).toList();
        console.plain("\n" + PartResult.HEADER);
        results.forEach(result -> console.plain(result.row()));
        console.plain("");
        others.forEach(result -> console.plain(result.name() + ": " + result.reason()));
        console.plain("logs and reports: " + folder);
        return Summary.printParts(results.stream().map(PartResult::status).toList(), console);
    }
}
