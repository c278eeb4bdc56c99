package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleanCommandTest {
    @TempDir
    private Path temporary;

    @Test
    void shouldRefuseToEraseWhileTheExchangeRuns() {
        final LocalDataFolder folder = new LocalDataFolder(temporary.resolve("data"));
        new RunFolder(folder).create();
        PidFileWriter.begin(folder.pidFile()).put("node-0", ProcessIdentity.current());

        final int exit =
                ExchangeCommand.execute(Map.of("DATA_DIR", folder.root().toString()), "clean");

        assertThat(exit).isEqualTo(1);
        assertThat(folder.root()).exists();
    }

    @Test
    void shouldRequireTheProductionFlagToEraseAnExchangeWithoutTestAccounts() throws Exception {
        final LocalDataFolder folder = new LocalDataFolder(temporary.resolve("data"));
        new RunFolder(folder).create();
        Files.writeString(folder.bootstrapMark(), "1 ab cd ef 01 false\n");
        final Map<String, String> settings = Map.of("DATA_DIR", folder.root().toString());

        assertThat(ExchangeCommand.execute(settings, "clean")).isEqualTo(1);
        assertThat(folder.root()).exists();
        assertThat(ExchangeCommand.execute(settings, "clean", "--production")).isZero();
        assertThat(folder.root()).doesNotExist();
    }
}
