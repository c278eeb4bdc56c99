package io.unidatum.exchange.cli.running;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the processes of a data folder's exchange, so that later commands can find them. Each line holds a process's
 * name, pid and start time, or only the name if the process has died.
 *
 * @param entries the listed processes that have a pid, by name.
 * @param dead the names of the processes that have died.
 */
public record PidFile(Map<String, ProcessIdentity> entries, Set<String> dead) {
    /** Name under which the launcher itself is listed. */
    public static final String LAUNCHER = "run";

    /** Reads the file, skipping malformed lines. A missing file yields an empty list. */
    public static PidFile read(final Path file) {
        final PidFile pids = new PidFile(new LinkedHashMap<>(), new LinkedHashSet<>());
        if (!Files.exists(file)) {
            return pids;
        }
        try {
            for (final String line : Files.readAllLines(file)) {
                final String[] fields = line.split(" ");
                if (fields.length == 3 && fields[1].matches("[0-9]{1,18}")) {
                    pids.entries.put(fields[0], new ProcessIdentity(Long.parseLong(fields[1]), fields[2]));
                } else if (fields.length == 1 && !line.isEmpty()) {
                    pids.dead.add(line);
                }
            }
        } catch (final IOException ex) {
            throw new UserError("the file " + file + " cannot be read");
        }
        return pids;
    }

    /** Returns the names of all listed processes, including the dead ones. */
    public List<String> names() {
        return Stream.concat(entries.keySet().stream(), dead.stream()).toList();
    }

    /** A copy of the listed processes that are alive, by name. */
    public Map<String, ProcessIdentity> liveProcesses() {
        final Map<String, ProcessIdentity> living = new LinkedHashMap<>(entries);
        living.values().removeIf(identity -> !identity.isAlive());
        return living;
    }
}
