package io.unidatum.exchange.drills;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import org.apache.commons.io.file.PathUtils;

/**
 * The state folder of one drill run. It is created under {@code FOLDER} and kept if that is set; otherwise it is
 * temporary and deleted on close.
 */
record DrillFolder(Path path, boolean temporary) implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

    static DrillFolder create(final String name) throws IOException {
        final String given = System.getenv("FOLDER");
        if (given == null || given.isBlank()) {
            return new DrillFolder(Files.createTempDirectory(name), true);
        }
        final Path path = Path.of(given).toAbsolutePath();
        Files.createDirectories(path);
        return new DrillFolder(
                Files.createTempDirectory(path, name + "-" + LocalDateTime.now().format(TIME) + "-"), false);
    }

    @Override
    public void close() throws IOException {
        if (temporary) {
            PathUtils.deleteDirectory(path);
        }
    }
}
