package io.unidatum.exchange.system;

import io.unidatum.exchange.fixtures.cluster.TestFolders;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** Puts a temporary folder into memory if there is room, because each backup and restore syncs a thousand files. */
final class InMemory implements TempDirFactory {
    @Override
    public Path createTempDirectory(final AnnotatedElementContext element, final ExtensionContext extension)
            throws IOException {
        return TestFolders.create("backups");
    }
}
