package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.LockedTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Alert cases in which the ledger is not written, reconciled or backed up. */
final class LedgerCases {
    private static final String END_BLOCKERS = """
            SELECT count(pg_terminate_backend(blocker)) FROM
              (SELECT DISTINCT unnest(pg_blocking_pids(pid)) AS blocker FROM pg_stat_activity) AS blockers
            """;

    private static final String LEDGER = "ledger";
    private static final String POSTGRES = "postgres";
    private static final String ARCHIVE = "history-archive";
    private static final String RECONCILE = "RECONCILE_INTERVAL_S";
    private static final Duration MORE_THAN_AN_HOUR = Duration.ofMinutes(70);

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern MAJOR = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    private LedgerCases() {}

    static AlarmCase deadAdapter() {
        return AlarmCase.when(
                        "kill -9 of the ledger adapter",
                        target -> target.killOnly(LEDGER),
                        "NoActiveLedger",
                        "AdapterDown")
                .follow("start an adapter", AlarmTestExchange::heal);
    }

    static AlarmCase deadPostgres() {
        return AlarmCase.when("kill -9 of PostgreSQL", target -> target.killOnly(POSTGRES), "PostgresDown")
                .follow(
                        "`postgresProblem` in the adapter's `/health`",
                        target ->
                                target.awaitHealthField(target.exchange()::ledgerHealth, "/postgresProblem", "onnect"))
                .follow("start PostgreSQL", AlarmTestExchange::heal);
    }

    static AlarmCase lockedLedger() {
        return AlarmCase.when(
                        "a forgotten transaction locks a table of the ledger",
                        target -> target.begin(new LockedTable(target.exchange(), "journal_position")),
                        "LedgerBehind")
                .follow("locks of other queries (`pg_stat_activity`)", LedgerCases::endBlockers);
    }

    /** Advances the adapter's clock instead of waiting for an hour. */
    static AlarmCase noReconciliation() {
        return AlarmCase.when(
                        "reconciliation has been off for more than an hour",
                        target -> {
                            target.clocks().place(target.exchange(), LEDGER);
                            target.restart(LEDGER, Map.of(RECONCILE, "0"));
                            target.awaitHealthField(
                                    target.exchange()::ledgerHealth, "/reconciliation/message", "switched off");
                            target.clocks().set(LEDGER, MORE_THAN_AN_HOUR);
                        },
                        "ReconciliationOld")
                .follow("check that `RECONCILE_INTERVAL_S` is not 0", target -> {
                    target.clocks().set(LEDGER, Duration.ZERO);
                    target.restart(LEDGER, Map.of(RECONCILE, target.exchange().setting(RECONCILE)));
                    // The restart alone would end the alert.
                    target.prometheus().awaitResult("exchange_reconciliation_runs_total > 0");
                })
                .needs(AlarmTestExchange.Need.CLOCKS);
    }

    static AlarmCase failingBackups() {
        return AlarmCase.when(
                        "PostgreSQL is dead whenever a backup is due",
                        target -> {
                            startBackups(target);
                            target.killOnly(POSTGRES);
                        },
                        "BackupTooOld")
                .follow(
                        "`problem` in the `/health` of `exchange backups`",
                        target -> target.awaitHealthField(SideProcess.backups(target)::health, "/problem", "pg_dump"))
                .follow("start PostgreSQL", AlarmTestExchange::healLast)
                .needs(AlarmTestExchange.Need.BACKUPS);
    }

    static AlarmCase noRehearsal() {
        return AlarmCase.when(
                        "backups are made, but none is ever restored", LedgerCases::startBackups, "RestoreNotRehearsed")
                .follow(
                        "rehearse a restore in an empty folder",
                        target -> target.operate(
                                0,
                                "restore",
                                "latest",
                                "--rehearse",
                                target.newFolder("rehearsal").toString()))
                .needs(AlarmTestExchange.Need.BACKUPS);
    }

    static AlarmCase blockedProofs() {
        return AlarmCase.when(
                        "a forgotten transaction locks the statements of the proof of reserves",
                        target -> target.begin(new LockedTable(target.exchange(), "proof_statements")),
                        "ProofTooOld")
                .follow("end the query that blocks it", AlarmTestExchange::heal);
    }

    static AlarmCase unmountedArchive() {
        return AlarmCase.when(
                        "the folder of the history archive is missing",
                        target -> target.restart(
                                LEDGER,
                                Map.of(
                                        "HISTORY_ARCHIVE_DIR",
                                        "DATA_DIR/" + ARCHIVE,
                                        "HISTORY_ARCHIVE_AFTER_DAYS",
                                        "30")),
                        "HistoryArchiveFailing")
                .follow(
                        "`history` in the ledger adapter's `/health` says why",
                        target -> target.awaitHealthField(target.exchange()::ledgerHealth, "/history/message", ARCHIVE))
                .follow("Mount `HISTORY_ARCHIVE_DIR`", target -> {
                    Files.createDirectory(target.exchange().dataFolder().resolve(ARCHIVE));
                    target.restart(LEDGER, Map.of());
                    // The restart alone would end the alert, so check that the failure does not return.
                    target.prometheus()
                            .awaitResult("exchange_history_maintenance_failures == 0"
                                    + " and on (instance) min_over_time(exchange_ledger_role{state='ACTIVE'}[6s]) == 1"
                                    + " and on (instance) min_over_time(up[6s]) == 1");
                });
    }

    private static void startBackups(final AlarmTestExchange target) throws IOException {
        final SideProcess backups = SideProcess.backups(target);
        target.begin(backups);
        target.awaitHealthField(backups::health, "/newest", "Z");
        backups.watch();
    }

    /** Whether the machine has a {@code pg_dump} of the version of the exchange's PostgreSQL. */
    static boolean canDump(final RunningExchange exchange) {
        try {
            final Process version = new ProcessBuilder("pg_dump", "--version").start();
            final Matcher major =
                    MAJOR.matcher(new String(version.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return major.find()
                    && Long.parseLong(major.group(1))
                            == new LedgerQueries(exchange)
                                    .number("SELECT current_setting('server_version_num')::bigint / 10000");
        } catch (final IOException | SQLException ex) {
            return false;
        }
    }

    private static void endBlockers(final AlarmTestExchange target) {
        // No query is blocked while the adapter pauses between two attempts.
        Await.until(
                "a connection blocks another",
                TIMEOUT,
                () -> new LedgerQueries(target.exchange()).number(END_BLOCKERS) > 0);
    }
}
