package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Has an older build take a backup, and leaves its restore to this build. */
record OlderBackups(Path launcher) {
    static final String DUMP = ".postgres";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Whether the build backs PostgreSQL up by dumps. Backups by pgBackRest came with {@code backups --once}. */
    boolean makesDumps(final RunningExchange exchange) {
        return !run(exchange, "backups", "--help").contains("--once");
    }

    /** Runs an operator's command of the older build, and returns its output. */
    String run(final RunningExchange exchange, final String... arguments) {
        exchange.operateBy(launcher);
        try {
            return exchange.run(0, arguments);
        } finally {
            exchange.operateBy(DrillSettings.launcher());
        }
    }

    /** Runs the older build's schedule until its first backup is complete, and returns that backup's folder. */
    Path takeWithDump(final RunningExchange exchange, final Path folder) {
        final Path log = folder.resolveSibling("backups.log");
        exchange.operateBy(launcher);
        final Process schedule = exchange.launch(log, "backups", "--backup-status-port=" + FreePorts.contiguous(1));
        exchange.operateBy(DrillSettings.launcher());
        try {
            Await.until("the older build has made a backup with a dump, see " + log, TIMEOUT, () -> {
                if (!schedule.isAlive()) {
                    throw new IllegalStateException("backups ended: " + Unchecked.get(() -> Files.readString(log)));
                }
                return completeBackup(folder).isPresent();
            });
            return completeBackup(folder).orElseThrow();
        } finally {
            schedule.destroy();
        }
    }

    /** Makes the nodes, and later the whole exchange, restart on this build. */
    void upgrade(final RunningExchange exchange) {
        final Path own = DrillSettings.launcher();
        RunningExchange.NODES.forEach(node -> exchange.processes().startBy(node, UpgradeDrill.swapTo(own), Map.of()));
        exchange.startBy(own);
    }

    private static Optional<Path> completeBackup(final Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .filter(backup -> new File(backup + DUMP).exists())
                .map(File::toPath)
                .findFirst();
    }
}
