package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworksSettingsTest {
    @Test
    void shouldReportAnInvalidFileWithoutAStackTrace(@TempDir final Path folder) throws IOException {
        final NetworksSettings networks = new NetworksSettings();
        networks.file = Files.writeString(folder.resolve("networks.json"), "[{");

        assertThatThrownBy(() -> networks.load(new DataSettings()))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith(networks.file + ": ");
    }
}
