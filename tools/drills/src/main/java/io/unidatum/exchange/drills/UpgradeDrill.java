package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A rolling upgrade under load: every process is restarted on the next build, one at a time, those that read the
 * journal first, the leader last; then the next version of the events' encoding is switched on.
 */
final class UpgradeDrill {
    private static final String JAVA_OPTIONS = "EXCHANGE_JAVA_OPTS";
    private static final String NEXT_BUILD = "-Dexchange.nextBuild=true";

    private UpgradeDrill() {}

    static int run(final String name) throws Exception {
        final String from = System.getenv().getOrDefault("FROM", "").strip();
        if (from.isEmpty()) {
            return rehearse(name);
        }
        try (OlderBuild old = OlderBuild.of(from)) {
            final Path own = DrillSettings.launcher();
            return new DrillRun(name, RunningExchange.copies(2, 2, 2))
                    .startBy(old.launcher())
                    .prepare(exchange -> exchange.operateBy(own))
                    .run((session, targets) ->
                            new Upgrade(session, targets.exchange(), swapTo(own), Map.of()).run(targets, true));
        }
    }

    /** Without another build, this one passes for the next as soon as a process is restarted. */
    private static int rehearse(final String name) throws Exception {
        final Map<String, String> settings = new HashMap<>(RunningExchange.copies(2, 2, 2));
        // The operator's commands are of the next build from the beginning; so would be what is not told otherwise.
        final String options = System.getenv().getOrDefault(JAVA_OPTIONS, "");
        settings.put(JAVA_OPTIONS, (options + " " + NEXT_BUILD).strip());
        final Map<String, String> present = Map.of(JAVA_OPTIONS, options);
        return new DrillRun(name, settings)
                .prepare(exchange -> Upgrade.parts(exchange)
                        .forEach(part -> exchange.processes().startBy(part, "", present)))
                .run((session, targets) -> new Upgrade(session, targets.exchange(), "", present).run(targets, false));
    }

    /** The launcher starts a process by its own program's path, which another one's takes the place of. */
    private static String swapTo(final Path launcher) {
        // The launcher need not be the first word: some processes are started by nice.
        return "sh -c 'for word; do shift; case $word in */bin/exchange) word=\"" + launcher
                + "\";; esac; set -- \"$@\" \"$word\"; done; exec \"$@\"' sh";
    }
}
