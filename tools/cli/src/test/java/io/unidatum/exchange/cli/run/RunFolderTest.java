package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFolderTest {
    @TempDir
    private Path temporary;

    @Test
    void shouldNameTheSettingToChangeWhenTheFolderCannotBeWritten() throws Exception {
        final Path file = Files.createFile(temporary.resolve("file"));

        assertThatThrownBy(() -> folderAt(file.resolve("data")).create())
                .isInstanceOf(UserError.class)
                .hasMessage("DATA_DIR=" + file.resolve("data") + " cannot be written: set DATA_DIR to another folder");
    }

    @Test
    void shouldRefuseAFolderThatContainsOtherFiles() throws Exception {
        Files.createFile(temporary.resolve("thesis.txt"));

        assertThatThrownBy(() -> folderAt(temporary).create())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("holds other files");
    }

    @Test
    void shouldSayHowToRunRestoredNodes() throws Exception {
        Files.createDirectory(temporary.resolve("node-0"));
        final RunFolder folder = folderAt(temporary);

        assertThatThrownBy(folder::create)
                .isInstanceOf(UserError.class)
                .hasMessageEndingWith("create the empty file " + temporary.resolve(".exchange-data"));
        Files.createFile(temporary.resolve(".exchange-data"));
        folder.create();

        assertThat(folder.folder().logs()).isDirectory();
    }

    @Test
    void shouldAllowOneLockHolderAtATime() throws Exception {
        final RunFolder folder = folderAt(temporary.resolve("data"));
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
        final RunFolder folder = folderAt(temporary.resolve("data"));
        folder.create();
        Files.writeString(folder.folder().logs().resolve("node-0.log"), "x");
        Files.createSymbolicLink(folder.folder().logs().resolve("link"), kept);
        folder.create();

        assertThatThrownBy(() -> folderAt(temporary).erase()).isInstanceOf(UserError.class);
        folder.erase();

        assertThat(folder.folder().root()).doesNotExist();
        assertThat(kept).exists();
    }

    private static RunFolder folderAt(final Path root) {
        return new RunFolder(new LocalDataFolder(root));
    }
}
