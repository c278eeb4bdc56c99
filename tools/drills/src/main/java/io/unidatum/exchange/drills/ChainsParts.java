package io.unidatum.exchange.drills;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.mishap.Mishaps;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the drills on chains. {@code chains} has two parts, each with an exchange and a verdict of its own. */
final class ChainsParts {
    static final int PAYMENTS = 1_000;
    static final int ERROR_PERCENT = 2;

    private static final String MISHAPS = "mishaps";
    private static final String RANDOM = "random";
    private static final String INTERVAL = "RECONCILE_INTERVAL_S";

    private ChainsParts() {}

    static int run(final String name) throws Exception {
        return runOn(name, setting("FROM"));
    }

    static int runOnThisBuild(final String name) throws Exception {
        return runOn(name, "");
    }

    private static int runOn(final String name, final String from) throws Exception {
        final String part = setting("PART");
        if (!List.of("", MISHAPS, RANDOM).contains(part)) {
            throw new IllegalArgumentException("PART=" + part + " must be " + MISHAPS + " or " + RANDOM);
        }
        final List<String> mishaps = Mishaps.select(setting("MISHAPS"));
        if (lacksAnvil(name)) {
            return DrillRun.SKIPPED;
        }
        final String only = part.isEmpty() && !setting("MISHAPS").isEmpty() ? MISHAPS : part;
        if (from.isEmpty()) {
            return run(name, DrillSettings.launcher(), only, mishaps);
        }
        try (OlderBuild old = OlderBuild.of(from)) {
            return run(name, old.launcher(), only, mishaps);
        }
    }

    /** Makes the payments of the random part, with power cuts as the only fault. */
    static int runPowerCuts(final String name) throws Exception {
        if (lacksAnvil(name)) {
            return DrillRun.SKIPPED;
        }
        final DrillRun run = new DrillRun(name, Map.of(INTERVAL, "5"));
        run.injectors().need(FaultInjectors.Part.POWER);
        return run.play(ChainsDrill.withPowerCuts(payments()));
    }

    private static int run(final String name, final Path launcher, final String only, final List<String> mishaps)
            throws Exception {
        final int payments = payments();
        final int errorPercent = Math.toIntExact(DrillSettings.number("ERROR_PERCENT", ERROR_PERCENT, 0));
        int exit = 0;
        if (!only.equals(RANDOM)) {
            exit = withStandby(name + "-" + MISHAPS, launcher).play((targets, folder, console) -> {
                try (MishapsDrill drill = new MishapsDrill(targets, console)) {
                    return drill.run(mishaps, errorPercent);
                }
            });
        }
        if (!only.equals(MISHAPS)) {
            final int last = withStandby(name, launcher).play(ChainsDrill.withRandomFaults(payments, errorPercent));
            exit = outcome(exit).and(outcome(last)).exitCode();
        }
        return exit;
    }

    private static DrillOutcome outcome(final int exitCode) {
        return PartResult.Status.ofExitCode(exitCode).outcome();
    }

    private static DrillRun withStandby(final String name, final Path launcher) {
        // The DeCoin node is a fixture, and is not under test: an older build's is kinder than the real one.
        final String ownBuild = UpgradeDrill.swapTo(DrillSettings.launcher());
        return new DrillRun(name, Map.of(INTERVAL, "5", "LEDGERS", "2"))
                .startBy(launcher)
                .prepare(exchange -> exchange.processes().startBy("decoin-devnet", ownBuild, Map.of()));
    }

    private static boolean lacksAnvil(final String name) {
        final boolean isMissing = EthereumDevnet.program(null).isEmpty();
        if (isMissing) {
            new DrillConsole(name).line("skipped: there is no anvil: npm install -g " + EthereumDevnet.PACKAGE);
        }
        return isMissing;
    }

    private static int payments() {
        return Math.toIntExact(DrillSettings.number("PAYMENTS", PAYMENTS, 1));
    }

    private static String setting(final String name) {
        return System.getenv().getOrDefault(name, "").strip();
    }
}
