package io.unidatum.exchange.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates files of the checkout, regardless of the module in which a test runs. */
public final class Repository {
    private Repository() {}

    /** Resolves a path that is relative to the root of the checkout. */
    public static Path file(final String path) {
        final Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve("Makefile.exchange"))) {
                return folder.resolve(path);
            }
        }
        throw new IllegalStateException(start + " is not inside a checkout of the exchange");
    }
}
