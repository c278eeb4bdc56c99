package io.unidatum.exchange.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code exchange secrets} and the commands that run after it agree on the syntax of the settings. */
class NewDeploymentTest {
    private static final String PASSWORD = "POSTGRES_PASSWORD";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    @Test
    void shouldReadAnAmbiguousSecretOnlyOnceTheSyntaxIsDeclared() throws IOException {
        final String line = PASSWORD + "=ab#cd";
        assertThatThrownBy(() -> load(line, "run"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("SETTINGS_SYNTAX=compose");
        final String declared = line + "\nSETTINGS_SYNTAX=compose";
        assertThat(load(declared, "run").find(PASSWORD)).contains("ab#cd");

        final Path fresh = folder.resolve("data");
        for (int run = 0; run < 2; run++) {
            assertThat(ExchangeCommand.execute(environment, "secrets", fresh.toString()))
                    .isZero();
        }

        assertThat(fresh.resolve("postgres/postgres.password")).hasContent("ab#cd");
        assertThat(load(declared, "ledger").find(PASSWORD)).contains("ab#cd");
    }

    private SettingSource load(final String text, final String... args) throws IOException {
        environment.put(
                "EXCHANGE_ENV_FILE",
                Files.writeString(folder.resolve("settings"), text).toString());
        environment.put("DATA_DIR", folder.resolve("data").toString());
        return SettingSource.load(environment, args);
    }
}
