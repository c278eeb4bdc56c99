package io.unidatum.exchange.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    @TempDir
    private Path folder;

    @Test
    void shouldReadTheSameTextWithAndWithoutAMark() throws IOException {
        for (final String text : List.of("", "a", "Büro,💶\r\n".repeat(5_000))) {
            assertThat(TextFile.read(file(text, "UTF-8"))).isEqualTo(text);
            for (final String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
                assertThat(TextFile.read(file("\uFEFF" + text, encoding))).isEqualTo(text);
            }
        }
    }

    @Test
    void shouldReadWhatWindowsSavesAsAnsi() throws IOException {
        assertThat(TextFile.read(file("Büro, 5 €", "windows-1252"))).isEqualTo("Büro, 5 €");
    }

    @Test
    void shouldReadAnyUtf8AsTheJdkDoes() throws IOException {
        for (int point = 0; point < Character.MAX_CODE_POINT; point += point < 0x900 ? 1 : 997) {
            if (Character.getType(point) != Character.SURROGATE) {
                final String text = "a" + Character.toString(point);
                assertThat(IOUtils.toString(TextFile.open(text.getBytes(StandardCharsets.UTF_8))))
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void shouldStreamALongFile() throws IOException {
        final String text = "€,1\n".repeat(400_000);
        for (final Path file : List.of(file(text, "UTF-8"), file("\uFEFF" + text, "UTF-16LE"))) {
            try (Reader reader = TextFile.open(file)) {
                assertThat(IOUtils.toString(reader)).isEqualTo(text);
            }
        }
    }

    @Test
    void shouldReadAKeyThatAnEditorHasMarked() throws IOException {
        final Path saved = folder.resolve("key");
        final Ed25519Key key = Ed25519Key.loadOrCreate(saved);
        final String lines = Files.readString(saved).replaceAll("(?m)^#.*\n", "");

        assertThat(Ed25519Key.load(file("\uFEFF" + lines, "UTF-8")).publicKeyHex())
                .isEqualTo(key.publicKeyHex());
    }

    private Path file(final String text, final String encoding) throws IOException {
        return Files.write(folder.resolve(encoding), text.getBytes(Charset.forName(encoding)));
    }
}
