package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsCommandTest {
    @Test
    void shouldExplainThatNoLogHasAMalformedName(@TempDir final Path folder) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("logs")).resolve("gateway.log"));
        final String[] arguments = {"logs", "("};
        final SettingSource source = SettingSource.load(Map.of("DATA_DIR", folder.toString()));
        final StringWriter err = new StringWriter();

        final int exitCode = ExchangeCommand.commandLineFor(arguments, source)
                .setErr(new PrintWriter(err, true))
                .execute(arguments);

        assertThat(exitCode).isEqualTo(1);
        assertThat(err.toString()).contains("there is no log of (");
    }
}
