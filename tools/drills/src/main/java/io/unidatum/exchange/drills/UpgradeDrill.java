package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A rolling upgrade under load. Each process is restarted on the new build in turn, journal readers first and the
 * leader last. The next encoding version is then enabled.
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

    /** Rehearses without an older build: a system property makes restarted processes behave as the next build. */
    private static int rehearse(final String name) throws Exception {
        final Map<String, String> settings = new HashMap<>(RunningExchange.copies(2, 2, 2));
        // Make the next build the default, so that operator commands use it too. Until a process is upgraded, an
        // override keeps it on the current build.
        final String options = System.getenv().getOrDefault(JAVA_OPTIONS, "");
        settings.put(JAVA_OPTIONS, (options + " " + NEXT_BUILD).strip());
        final Map<String, String> present = Map.of(JAVA_OPTIONS, options);
        return new DrillRun(name, settings)
                .prepare(exchange -> Upgrade.parts(exchange)
                        .forEach(part -> exchange.processes().startBy(part, "", present)))
                .run((session, targets) -> new Upgrade(session, targets.exchange(), "", present).run(targets, false));
    }

    /** Returns a command prefix that replaces {@code bin/exchange} in a command with the given launcher. */
    static String swapTo(final Path launcher) {
        // Check every argument, because some commands start with nice.
        return "sh -c 'for word; do shift; case $word in */bin/exchange) word=\"" + launcher
                + "\";; esac; set -- \"$@\" \"$word\"; done; exec \"$@\"' sh";
    }
}
