package io.unidatum.exchange.system.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the restore command continues. The tests of hosts and containers run it on a real exchange. */
class RestoreProcedureTest {
    private static final Path SCRIPTS = Path.of("../../deploy/restore").toAbsolutePath();
    private static final Path STAND_IN = Path.of("src/test/resources/restore-stand-in.sh");

    @TempDir
    private Path folder;

    @BeforeEach
    void createFolders() throws IOException {
        setSequence("backup", 10);
        setSequence("node", 20);
        setSequence("postgres", 20);
    }

    @Test
    void shouldNotReplaceTheDataAgainAfterAnInterruptedReconciliation() throws Exception {
        restore(Map.of("KILL_AT", "reconcile"));
        setSequence("node", 15);

        final String output = restore(Map.of());

        assertThat(output).contains("continuing restore", "Restored nodes and PostgreSQL");
        assertThat(folder.resolve("node/sequence")).hasContent("15");
        assertThat(folder.resolve("restores/unfinished")).doesNotExist();
    }

    @Test
    @Slow
    void shouldUpgradeTheRestoredDataBeforeAnyOtherCommand() throws Exception {
        assertThat(restore(Map.of("FAIL_AT", "upgrade"))).contains("is upgraded to 13", "the restore is unfinished");

        restore(Map.of());

        assertThat(Files.readAllLines(folder.resolve("commands")))
                .containsExactly(
                        "upgrade --yes --have-backup",
                        "upgrade --yes --have-backup",
                        "admin halt all --reason restore",
                        "settlement adopt",
                        "reconcile");
    }

    @Test
    @Slow
    void shouldFinishAlthoughTheReconciliationIsNotClean() throws Exception {
        assertThat(restore(Map.of("FAIL_AT", "reconcile"))).contains("its reconciliation is not clean");
        assertThat(folder.resolve("restores/unfinished")).doesNotExist();
    }

    @Test
    @Slow
    void shouldRepeatAtTheEndThatTheListOfLossesIsIncomplete() throws Exception {
        final String output = restore(Map.of());

        assertThat(output.substring(output.indexOf("Restored nodes"))).contains("lost.txt is incomplete");
    }

    @Test
    @Slow
    void shouldSaveTheOldDatabaseOrSayThatItCannotIfOnlyPostgresIsRestored() throws Exception {
        restore(Map.of("FAIL_AT", "settlement"), "--postgres-only");
        assertThat(unfinishedRecord().resolve("ledger.sql")).exists();

        final String output = restore(Map.of("FAIL_AT", "--save-ledger"), "--postgres-only", "--start-over");

        assertThat(output.substring(output.indexOf("Restored PostgreSQL"))).contains("old database cannot be read");
    }

    @ParameterizedTest
    @CsvSource({"15, Trade, false", "15, ApiKeyChanged, true", "0, Trade, true", "unreadable, Trade, true"})
    @Slow
    void shouldTellAdoptIfTheOldDatabaseLacksChangesOfPermissions(
            final String ledger, final String lastEvent, final boolean isIncomplete) throws Exception {
        Files.writeString(folder.resolve("postgres/sequence"), ledger);

        final String output = restore(Map.of("FAIL_AT", "settlement", "LAST_EVENT", lastEvent));

        assertThat(unfinishedRecord().resolve("ledger.sql")).hasContent(isIncomplete ? "--incomplete\n" : "\n");
        assertThat(output.contains("lose their API keys and passwords")).isEqualTo(isIncomplete);
    }

    @Test
    @Slow
    void shouldNameTheLossesOfEveryRestoreThatWasGivenUp() throws Exception {
        restore(Map.of("FAIL_AT", "settlement"));
        final Path first = unfinishedRecord();
        restore(Map.of("FAIL_AT", "settlement"), "--start-over");
        final Path second = unfinishedRecord();

        final String check = restore(Map.of(), "--check");
        final String output = restore(Map.of(), "--start-over");

        assertThat(first.resolve("lost.txt")).content().contains("sequence 20");
        assertThat(check).contains(first + "\n", second + "\n");
        assertThat(output.substring(output.indexOf("Tell the customers"))).contains(first + "\n", second + "\n");
    }

    private void setSequence(final String name, final int sequence) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve(name)).resolve("sequence"), sequence + "\n");
    }

    private Path unfinishedRecord() throws IOException {
        final Path restores = folder.toRealPath().resolve("restores");
        return restores.resolve(Files.readString(restores.resolve("unfinished")).strip());
    }

    private String restore(final Map<String, String> faults, final String... options) throws Exception {
        final String script = STAND_IN.toAbsolutePath().toString();
        final ProcessBuilder builder = new ProcessBuilder("bash", script, "latest", "--yes");
        builder.command().addAll(List.of(options));
        builder.environment().put("RESTORE_SCRIPTS", SCRIPTS.toString());
        builder.environment().putAll(faults);
        builder.directory(folder.toFile()).redirectErrorStream(true);
        final Process shell = builder.start();
        final String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        shell.waitFor();
        return output;
    }
}
