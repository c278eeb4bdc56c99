package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.history.HistoryFile;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.judge.FundsJudge;
import io.unidatum.exchange.drills.judge.JournalDump;
import io.unidatum.exchange.drills.judge.LostTimeJudge;
import io.unidatum.exchange.drills.judge.RecoveryJudge;
import io.unidatum.exchange.drills.load.FundsLoad;
import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.drills.load.RacingLoad;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/**
 * Simulates the loss of all nodes and their data, and follows the recovery in docs/operators/backup.md: the nodes are
 * restored from a backup, then PostgreSQL from an earlier point. Not thread safe.
 */
final class TotalLoss {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final int PARTS = 3;
    private static final String PREVIOUS_LEDGER = "exchange_before_restore";
    private final RunningExchange exchange;
    private final Path folder;
    private final DrillConsole console;
    private final Kill nodes;
    private final Kill readers;
    private final Path history;
    private final DrillBackups backups;
    private FundsLoad funds;
    private Path backup;
    private Journal restored;
    private RecoveryJudge recovery;
    private long stored;
    private String list;

    TotalLoss(
            final RunningExchange exchange, final DrillBackups backups, final Path folder, final DrillConsole console) {
        this.backups = backups;
        this.exchange = exchange;
        this.folder = folder;
        this.console = console;
        nodes = new Kill(exchange, "all three, their data deleted", RunningExchange.NODES);
        readers = new Kill(exchange, "all that read the journal", List.of("gateway", "market-data", "ledger"));
        history = folder.resolve("history-before.jsonl");
    }

    /** Starts the load, takes the backups and destroys the nodes. Returns the load's rate. */
    int loadAndDestroy(final LoadSettings settings) throws IOException, SQLException {
        try (RacingLoad load = new RacingLoad(exchange, settings, history)) {
            load.start();
            console.line(load.description());
            final int rate = load.settings().rate();
            final long requests = DrillSettings.operations(rate) / 2;
            funds = FundsLoad.beside(exchange, settings.seed());
            reach(load, load.counts().requests() + requests / PARTS);
            console.line(backups.takeBase());
            reach(load, load.counts().requests() + requests / PARTS);
            backup = backups.takeLast();
            console.line("the last backup is taken");
            reach(load, load.counts().requests() + requests / PARTS);
            funds.stop();
            nodes.begin();
            for (final String node : RunningExchange.NODES) {
                PathUtils.deleteDirectory(exchange.dataFolder().resolve(node));
            }
            console.line(nodes.description() + ", " + load.counts().inFlight() + " requests in flight");
            load.stop();
            load.awaitResponses(TIMEOUT);
            console.line("the load has stopped: " + load.counts());
            return rate;
        }
    }

    /** Restores the nodes and PostgreSQL, and restarts the exchange. */
    void restore() throws IOException, SQLException {
        readers.begin();
        backups.rehearse().ifPresent(console::plain);
        exchange.run(0, "restore", backup.toString());
        nodes.heal();
        exchange.cluster().leader(TIMEOUT);
        exchange.cluster().awaitWhole(TIMEOUT);
        Await.until("node 0 has replayed the restored log", TIMEOUT, () -> exchange.nodeHealth(0)
                .has("restoredSequence"));
        final long sequence = exchange.nodeHealth(0).path("restoredSequence").asLong();
        console.line("the nodes run again, up to sequence " + sequence);
        restored = JournalDump.read(exchange, sequence);
        stored = new LedgerQueries(exchange).sequence();
        list = exchange.run(
                1,
                "restore",
                backup.toString(),
                "--compare-with-postgres",
                "--after-sequence",
                Long.toString(sequence));
        Files.writeString(folder.resolve("lost.txt"), list);
        final Path ledger = folder.resolve("ledger.sql");
        exchange.run(0, "restore", backup.toString(), "--save-ledger", ledger.toString());
        exchange.stop();
        backups.restorePostgres(backup);
        for (final String reader : List.of("gateway", "market-data", "ledger")) {
            exchange.processes().release(reader);
        }
        exchange.start();
        new LedgerQueries(exchange).execute("CREATE DATABASE " + PREVIOUS_LEDGER);
        try (Connection connection = exchange.database(PREVIOUS_LEDGER)) {
            Sql.execute(connection, Files.readString(ledger));
        }
        console.line("everything runs again, PostgreSQL from its backup");
        awaitStop();
        console.plain(exchange.run(0, "settlement", "adopt"));
        recovery = new RecoveryJudge(exchange, sequence);
    }

    /** Verifies the writes acknowledged before the loss, and adds the results to the session. */
    void judge(final DrillSession session) throws IOException {
        recovery.judgeLoss(session.verdict());
        LostTimeJudge.judge(HistoryFile.read(history), restored, stored, list, session.verdict())
                .figures()
                .forEach((figure, writes) -> session.figure(figure, writes, "writes"));
    }

    /**
     * Waits for settlement to stop: the chain is ahead of the restored records, so payouts need an operator's review.
     */
    private void awaitStop() {
        Await.until("settlement stops, since the chain knows more than the records", TIMEOUT, () -> "STOPPED"
                .equals(exchange.ledgerHealth().path("decoin").path("state").asText()));
    }

    /** Runs new deposits and withdrawals, and verifies both them and those from before the loss. */
    void judgeFunds(final DrillSession session) throws SQLException {
        new FundsJudge(exchange, TIMEOUT).judgeAfter(funds, session.verdict());
    }

    private static void reach(final RacingLoad load, final long requests) {
        Await.until(
                "the load has sent " + requests, TIMEOUT, () -> load.counts().requests() >= requests);
    }
}
