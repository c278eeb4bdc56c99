package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {
    @TempDir
    private Path folder;

    @Test
    void shouldKeepAByteOrderMarkAsPartOfTheSecret() throws IOException {
        final Path file = Files.writeString(folder.resolve("secret"), "\uFEFFhüsh\r\n");

        assertThat(SecretFile.read(file, "A_SECRET")).contains("\uFEFFhüsh");
    }

    @Test
    void shouldNotGuessAnotherEncoding() throws IOException {
        final Path file = Files.writeString(folder.resolve("secret"), "hüsh", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> SecretFile.read(file, "A_SECRET")).hasMessageContaining("is not UTF-8");
    }
}
