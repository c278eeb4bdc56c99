package io.unidatum.exchange.cli.operator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParseResult;

/** Tests {@code exchange history} against PostgreSQL, without a cluster. */
class HistoryCommandTest {
    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase();

    @TempDir
    private Path folder;

    @Test
    void shouldUseThePortOfTheExchangeThatRunsOnThisMachine() {
        final SettingSource settings =
                SettingSource.load(Map.of(), new String[0]).withRunning(Map.of("POSTGRES_PORT", "12340"));

        final ParseResult list = OperatorCommandLine.of(settings, "history")
                .parseArgs("history", "list")
                .subcommand()
                .subcommand();

        assertThat(list.commandSpec().findOption("--postgres-port").<Integer>getValue())
                .isEqualTo(12_340);
    }

    @Test
    void shouldArchiveListVerifyAndRestore() throws SQLException {
        new GeneratedLedger(postgres.connections(database), 2)
                .addMonths(3, 8)
                .switchLayoutHalfwayThrough(0)
                .markReconciled();
        final String archive = "--history-archive-dir=" + folder;

        assertThat(run(1, "archive", "--before=2024-02-15")).contains("set HISTORY_ARCHIVE_DIR");
        assertThat(run(1, "archive", "--before=2024-02-15", archive + "/absent"))
                .contains("create or mount it");
        assertThat(run(2, "archive", "--before=February", archive)).contains("--before");
        assertThat(run(0, "list")).contains("Nothing is archived");

        assertThat(run(0, "archive", "--before=2024-02-15", archive)).contains("archived 2024-01-01 to 2024-02-01");
        assertThat(run(0, "archive", "--before=2024-02-15", archive)).contains("Nothing to archive");
        assertThat(run(0, "list")).contains("2024-01-01 to 2024-02-01  archived");
        assertThat(run(0, "verify", archive)).contains("intact");

        assertThat(run(1, "restore", "--from=2024-01-09", "--before=2024-01-09", archive))
                .contains("must be earlier");
        assertThat(run(0, "restore", "--from=2024-01-09", "--before=2024-01-10", archive))
                .contains("restored 2024-01-01");
        assertThat(postgres.query(database, "SELECT count(*) FROM trades")).containsExactly("24");
    }

    private String run(final int exitCode, final String... action) {
        final Map<String, String> settings = Map.of(
                "POSTGRES_PORT",
                Integer.toString(postgres.port()),
                "POSTGRES_DB",
                database,
                "POSTGRES_USER",
                TestPostgres.USER,
                "POSTGRES_PASSWORD",
                "postgres",
                "DATA_DIR",
                folder.toString());
        final String[] arguments =
                Stream.concat(Stream.of("history"), Stream.of(action)).toArray(String[]::new);
        final StringWriter output = new StringWriter();
        final int actual = OperatorCommandLine.of(SettingSource.load(settings), "history")
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
