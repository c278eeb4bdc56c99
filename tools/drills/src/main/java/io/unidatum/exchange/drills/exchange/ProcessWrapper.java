package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Manages the {@code PROCESS_WRAPPER} script through which the launcher starts each process. The script can block a
 * start while a drill keeps the process down, or run it in a network namespace. Thread safe.
 */
final class ProcessWrapper {
    private final Path folder;
    private final Map<String, String> prefixes = new HashMap<>();
    private final Map<String, Map<String, String>> settingsOf = new HashMap<>();

    /** Writes the wrapper script into the folder. */
    ProcessWrapper(final Path folder) {
        this.folder = folder;
        try {
            Files.createDirectories(folder);
            writeScript(file(), """
                #!/bin/sh
                # Starts a process of the exchange: NAME COMMAND...
                name=$1
                shift
                while [ -e "%1$s/hold-$name" ]; do sleep 0.05; done
                if [ -x "%1$s/by-$name" ]; then exec "%1$s/by-$name" "$@"; fi
                exec "$@"
                """.formatted(folder));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    Path file() {
        return folder.resolve("wrapper");
    }

    /** Blocks future starts of the named process until it is released. */
    void hold(final String name) {
        Unchecked.run(() -> Files.writeString(holdFile(name), ""));
    }

    /** Allows a blocked or future start to proceed. */
    void release(final String name) {
        Unchecked.run(() -> Files.deleteIfExists(holdFile(name)));
    }

    boolean isHeld(final String name) {
        return Files.exists(holdFile(name));
    }

    /**
     * Replaces a process's command prefix and setting overrides, effective at its next start.
     *
     * @param prefix shell text to put before the command; may be empty.
     * @param settings variables to add to the process's environment.
     */
    synchronized void startBy(final String name, final String prefix, final Map<String, String> settings) {
        prefixes.put(name, prefix);
        settingsOf.put(name, new TreeMap<>(settings));
        write(name);
    }

    /** Adds setting overrides for a process, effective at its next start. */
    synchronized void addSettings(final String name, final Map<String, String> settings) {
        final Map<String, String> all = settingsOf.computeIfAbsent(name, key -> new TreeMap<>());
        settings.forEach((key, value) -> all.merge(key, value, (before, now) -> together(key, before, now)));
        write(name);
    }

    /** Merges two values of a setting: LD_PRELOAD entries accumulate, and any other value is replaced. */
    private static String together(final String key, final String before, final String now) {
        if (!key.equals("LD_PRELOAD")) {
            return now;
        }
        return List.of(before.split(":")).contains(now) ? before : before + ":" + now;
    }

    private void write(final String name) {
        final StringBuilder script = new StringBuilder("#!/bin/sh\n");
        settingsOf.get(name).forEach((key, value) -> script.append("export ")
                .append(key)
                .append("='")
                .append(value)
                .append("'\n"));
        script.append("exec ").append(prefixes.getOrDefault(name, "")).append(" \"$@\"\n");
        Unchecked.run(() -> writeScript(folder.resolve("by-" + name), script.toString()));
    }

    private Path holdFile(final String name) {
        return folder.resolve("hold-" + name);
    }

    private static void writeScript(final Path file, final String text) throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(next, text);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
