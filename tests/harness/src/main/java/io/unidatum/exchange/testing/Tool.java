package io.unidatum.exchange.testing;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** A program that some tests run and that a machine may lack. {@code .ci/tools} finds it and checks its version. */
public enum Tool {
    AMTOOL,
    ANVIL,
    CC,
    CHROMEDRIVER,
    CHROMIUM,
    COMPOSE_SCHEMA,
    CXX,
    GIT,
    HAPROXY,
    JQ,
    NODE,
    PGBACKREST,
    POSTFIX,
    POSTGRESQL,
    PROMTOOL,
    PYTHON,
    RESTIC;

    /** Returns the tool's path. If it is unusable, this skips or fails the current test as {@link Needs} does. */
    public Path path() {
        reasonToSkip().ifPresent(Assumptions::abort);
        return Path.of(entry().detail());
    }

    /** Returns whether the tool is usable, for a test that runs it in only some of its steps. */
    public boolean isAvailable() {
        return reasonToSkip().isEmpty();
    }

    Optional<String> reasonToSkip() {
        final ToolInventory.Entry entry = entry();
        if (entry.isUsable()) {
            return Optional.empty();
        }
        if (Boolean.parseBoolean(System.getenv("REQUIRE_TOOLS"))) {
            throw new IllegalStateException("REQUIRE_TOOLS is set, but " + entry.detail());
        }
        return Optional.of(entry.detail());
    }

    private ToolInventory.Entry entry() {
        return ToolInventory.entry(name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
