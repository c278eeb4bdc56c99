package io.unidatum.exchange.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyFolderTest {
    @TempDir
    Path data;

    private CopyFolder folder;

    @BeforeEach
    void createOldData() throws IOException {
        folder = new CopyFolder(
                new LocalMember(List.of(), 0, data, data.resolve("archive"), data.resolve("cluster"), ""));
        create("archive/old");
        create("cluster/old");
    }

    @Test
    void shouldKeepTheOldDataUntilACopyIsFinished() throws IOException {
        folder.setAside();
        create("archive/unfinished");

        folder.recover();
        assertThat(files()).containsExactly("joining", "replaced/archive/old", "replaced/cluster/old");

        create("archive/new");
        folder.finish();
        assertThat(files()).containsExactly("archive/new");
    }

    @Test
    void shouldKeepBothFoldersAfterACrashBetweenTheirMoves() throws IOException {
        Files.createDirectory(data.resolve("replaced"));
        folder.begin();
        Files.move(data.resolve("archive"), data.resolve("replaced/archive"));

        folder.recover();

        assertThat(files()).containsExactly("joining", "replaced/archive/old", "replaced/cluster/old");
    }

    @Test
    void shouldKeepAFinishedCopyAfterACrashBeforeTheOldDataIsDeleted() throws IOException {
        folder.setAside();
        create("archive/new");
        Files.delete(data.resolve("joining"));

        folder.recover();

        assertThat(files()).containsExactly("archive/new");
    }

    private void create(final String name) throws IOException {
        Files.createDirectories(data.resolve(name).getParent());
        Files.createFile(data.resolve(name));
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> data.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }
}
