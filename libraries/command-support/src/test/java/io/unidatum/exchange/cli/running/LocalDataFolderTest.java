package io.unidatum.exchange.cli.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDataFolderTest {
    @TempDir
    private Path temporary;

    @Test
    void shouldNameTheSettingToChangeWhenTheFolderCannotBeWritten() throws Exception {
        final Path file = Files.createFile(temporary.resolve("file"));

        assertThatThrownBy(() -> new LocalDataFolder(file.resolve("data")).create())
                .isInstanceOf(UserError.class)
                .hasMessage("DATA_DIR=" + file.resolve("data") + " cannot be written: set DATA_DIR to another folder");
    }

    @Test
    void shouldRefuseAFolderThatContainsOtherFiles() throws Exception {
        Files.createFile(temporary.resolve("thesis.txt"));

        assertThatThrownBy(() -> new LocalDataFolder(temporary).create())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("holds other files");
    }

    @Test
    void shouldSayHowToRunRestoredNodes() throws Exception {
        Files.createDirectory(temporary.resolve("node-0"));
        final LocalDataFolder folder = new LocalDataFolder(temporary);

        assertThatThrownBy(folder::create)
                .isInstanceOf(UserError.class)
                .hasMessageEndingWith("create the empty file " + temporary.resolve(".exchange-data"));
        Files.createFile(temporary.resolve(".exchange-data"));
        folder.create();

        assertThat(folder.logs()).isDirectory();
    }

    @Test
    void shouldAllowOneLockHolderAtATime() throws Exception {
        final LocalDataFolder folder = new LocalDataFolder(temporary.resolve("data"));
        folder.create();
        final var lock = folder.lock();

        assertThat(lock).isPresent();
        assertThat(folder.lock()).isEmpty();
        lock.get().channel().close();
        final var again = folder.lock();
        assertThat(again).isPresent();
        again.get().channel().close();
    }

    @Test
    void shouldEraseOnlyAMarkedDataFolder() throws Exception {
        final Path kept = Files.createFile(temporary.resolve("kept"));
        final LocalDataFolder folder = new LocalDataFolder(temporary.resolve("data"));
        folder.create();
        Files.writeString(folder.logs().resolve("node-0.log"), "x");
        Files.createSymbolicLink(folder.logs().resolve("link"), kept);
        folder.create();

        assertThatThrownBy(() -> new LocalDataFolder(temporary).erase()).isInstanceOf(UserError.class);
        folder.erase();

        assertThat(folder.root()).doesNotExist();
        assertThat(kept).exists();
    }
}
