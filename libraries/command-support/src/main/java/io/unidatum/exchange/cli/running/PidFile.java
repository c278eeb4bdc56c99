package io.unidatum.exchange.cli.running;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the processes of a data folder's exchange, so that later commands can find them. Each line holds a process's
 * name, pid and start time, or only the name if the process has died. Every write replaces the file atomically.
 * Thread safe.
 */
public final class PidFile {
    /** Name under which the launcher itself is listed. */
    public static final String LAUNCHER = "run";

    private final Path file;
    private final Map<String, ProcessIdentity> entries = new LinkedHashMap<>();
    private final Set<String> dead = new LinkedHashSet<>();

    private PidFile(final Path file) {
        this.file = file;
    }

    /** Creates an empty list. The file is not written until the first change. */
    public static PidFile begin(final Path file) {
        return new PidFile(file);
    }

    /** Reads the file, skipping malformed lines. A missing file yields an empty list. */
    public static PidFile read(final Path file) {
        final PidFile pids = new PidFile(file);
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

    /** Adds a process, replacing any entry of the same name. The name must not contain spaces. */
    public synchronized void put(final String name, final ProcessIdentity identity) {
        entries.put(name, identity);
        dead.remove(name);
        write();
    }

    /** Keeps only the name of a process that should be running. */
    public synchronized void markDead(final String name) {
        entries.remove(name);
        dead.add(name);
        write();
    }

    /** Removes a process from the list. */
    public synchronized void remove(final String name) {
        if (entries.remove(name) != null || dead.remove(name)) {
            write();
        }
    }

    /** Returns the names of all listed processes, including the dead ones. */
    public synchronized List<String> names() {
        return Stream.concat(entries.keySet().stream(), dead.stream()).toList();
    }

    /** A copy of the listed processes that have a pid, by name. */
    public synchronized Map<String, ProcessIdentity> entries() {
        return new LinkedHashMap<>(entries);
    }

    /** A copy of the listed processes that are alive, by name. */
    public Map<String, ProcessIdentity> liveProcesses() {
        final Map<String, ProcessIdentity> living = entries();
        living.values().removeIf(identity -> !identity.isAlive());
        return living;
    }

    public synchronized void delete() {
        entries.clear();
        dead.clear();
        try {
            Files.deleteIfExists(file);
        } catch (final IOException ex) {
            throw new UserError("the file " + file + " cannot be removed");
        }
    }

    private void write() {
        final List<String> lines = new ArrayList<>();
        entries.forEach((name, identity) -> lines.add(name + " " + identity.pid() + " " + identity.start()));
        lines.addAll(dead);
        final Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.write(temporary, lines);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (final IOException ex) {
            throw new UserError("the file " + file + " cannot be written");
        }
    }
}
