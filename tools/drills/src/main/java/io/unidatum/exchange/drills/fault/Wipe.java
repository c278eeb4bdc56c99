package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/** Kills a node and deletes its data folder, so that it restarts as if on a new machine. */
public final class Wipe extends Kill {
    private final Path folder;

    public Wipe(final RunningExchange exchange, final String role, final String node) {
        this(exchange, role, node, exchange.dataFolder().resolve(node));
    }

    /** Creates the fault for a node with a non-default data folder. */
    public Wipe(final RunningExchange exchange, final String role, final String node, final Path folder) {
        super(exchange, role + ", its folder deleted", List.of(node));
        this.folder = folder;
    }

    @Override
    public void begin() {
        super.begin();
        try {
            PathUtils.deleteDirectory(folder);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
