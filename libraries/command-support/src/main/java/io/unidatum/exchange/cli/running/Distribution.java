package io.unidatum.exchange.cli.running;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates the distribution that this process was started from. */
public final class Distribution {
    private Distribution() {}

    /** The distribution's folder; empty if this process was not started by {@code bin/exchange}. */
    public static Optional<Path> home() {
        return Optional.ofNullable(System.getenv("EXCHANGE_HOME")).map(Path::of).filter(Files::isDirectory);
    }
}
