package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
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

/** Maintains a {@link PidFile}. Every write replaces the file atomically. Thread safe. */
public final class PidFileWriter {
    private final Path file;
    private final Map<String, ProcessIdentity> entries = new LinkedHashMap<>();
    private final Set<String> dead = new LinkedHashSet<>();

    private PidFileWriter(final Path file) {
        this.file = file;
    }

    /** Creates an empty list. The file is not written until the first change. */
    public static PidFileWriter begin(final Path file) {
        return new PidFileWriter(file);
    }

    /** Continues the list that the file holds. */
    public static PidFileWriter resume(final Path file) {
        final PidFile listed = PidFile.read(file);
        final PidFileWriter writer = new PidFileWriter(file);
        writer.entries.putAll(listed.entries());
        writer.dead.addAll(listed.dead());
        return writer;
    }

    /** Returns a copy of the list. */
    public synchronized PidFile listed() {
        return new PidFile(new LinkedHashMap<>(entries), new LinkedHashSet<>(dead));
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
