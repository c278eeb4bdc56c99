package io.unidatum.exchange.network.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterSeedTest {
    @TempDir
    Path folder;

    @Test
    void shouldMakeASeedOnceThatOnlyItsOwnerCanRead() throws IOException {
        final Path file = folder.resolve("secrets/custody.seed");
        final MasterSeed made = MasterSeed.loadOrCreate(file);
        assertThat(MasterSeed.loadOrCreate(file).bytes()).isEqualTo(made.bytes());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(made.toString()).doesNotContain(HexFormat.of().formatHex(made.bytes()));
    }

    @Test
    void shouldReadTheSameSeedHoweverAnEditorSavedIt() throws IOException {
        final String digits = "000102030405060708090a0b0c0d0e0f";
        final String text = "# Börse\r\n" + digits + "\r\n" + digits + "\u2003\r\n";
        final Path file = folder.resolve("seed");
        MasterSeed.loadOrCreate(file);

        for (final byte[] content : List.of(
                text.getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + text.replace("\n0", "\n\uFEFF0")).getBytes(StandardCharsets.UTF_8),
                text.getBytes(StandardCharsets.UTF_16))) {
            assertThat(MasterSeed.load(Files.write(file, content)).bytes())
                    .asHexString()
                    .isEqualToIgnoringCase(digits + digits);
        }
    }

    @Test
    void shouldNotTakeAPartlyZeroedSeedForAShorterOne() throws IOException {
        final Path file = folder.resolve("seed");
        MasterSeed.loadOrCreate(file);
        Files.writeString(file, "ab".repeat(16) + "\0".repeat(32));

        assertThatThrownBy(() -> MasterSeed.load(file)).hasMessageContaining("contains no seed");
    }

    @Test
    void shouldRefuseAReadableOrMalformedSeed() throws IOException {
        final Path file = folder.resolve("seed");
        Files.writeString(file, "00".repeat(32));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> MasterSeed.load(file)).hasMessageContaining("chmod 600");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(MasterSeed.load(file).bytes()).hasSize(32);
        Files.writeString(file, "deadbeef-not-hex");
        assertThatThrownBy(() -> MasterSeed.load(file))
                .hasMessageContaining("32 to 128 hex digits")
                .hasMessageNotContaining("deadbeef");
    }
}
