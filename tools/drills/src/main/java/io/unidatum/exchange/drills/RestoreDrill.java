package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.nio.file.Path;
import java.util.Map;

/**
 * Destroys all nodes and their data, then restores a backup taken under load. Writes acknowledged before the backup
 * must survive, and later ones must be reported as lost. Trading, settlement, deposits and withdrawals must resume.
 */
final class RestoreDrill {
    /** Different accounts trade after the restore, so that earlier in-doubt requests do not affect their history. */
    private static final int FIRST_ACCOUNT_AFTERWARDS = 1_051;

    private RestoreDrill() {}

    static int run(final String name) throws Exception {
        final String from = System.getenv().getOrDefault("FROM", "").strip();
        if (from.isEmpty()) {
            return run(name, DrillSettings.launcher(), new DrillBackups(null));
        }
        try (OlderBuild old = OlderBuild.of(from)) {
            return run(name, old.launcher(), new DrillBackups(new OlderBackups(old.launcher())));
        }
    }

    private static int run(final String name, final Path launcher, final DrillBackups backups) throws Exception {
        return new DrillRun(name, Map.of())
                .startBy(launcher)
                .prepare(backups::prepare)
                .play((targets, folder, console) -> {
                    try (backups) {
                        return play(name, targets, backups, folder, console);
                    }
                });
    }

    private static DrillOutcome play(
            final String name,
            final DrillTargets targets,
            final DrillBackups backups,
            final Path folder,
            final DrillConsole console)
            throws Exception {
        final TotalLoss loss = new TotalLoss(targets.exchange(), backups, folder, console);
        final int rate = loss.loadAndDestroy(DrillSettings.load("before", targets.seed()));
        loss.restore();
        final LoadSettings after =
                DrillSettings.load("after", targets.seed()).at(rate).from(FIRST_ACCOUNT_AFTERWARDS);
        try (DrillSession session = new DrillSession(targets.exchange(), after, folder, console)) {
            session.withCustody();
            loss.judge(session);
            session.reach(DrillSettings.operations(rate) / 2);
            loss.judgeFunds(session);
            session.judge();
            return Summary.print(name, session, console);
        }
    }
}
