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
 * The program that the launcher starts each process by ({@code PROCESS_WRAPPER}): it holds a process back for as long
 * as a drill wants it dead, and may put it into a network of its own. Thread safe.
 */
final class ProcessWrapper {
    private final Path folder;
    private final Map<String, String> prefixes = new HashMap<>();
    private final Map<String, Map<String, String>> settingsOf = new HashMap<>();

    /** Creates it and writes the program. */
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

    /** From now on a process of that name does not come up when the launcher starts it. */
    void hold(final String name) {
        Unchecked.run(() -> Files.writeString(holdFile(name), ""));
    }

    /** It comes up now, or when it is started next. */
    void release(final String name) {
        Unchecked.run(() -> Files.deleteIfExists(holdFile(name)));
    }

    boolean isHeld(final String name) {
        return Files.exists(holdFile(name));
    }

    /**
     * From its next start on, a process is started by a command, with settings of its own, and with these alone.
     *
     * @param prefix words before its command, as for a shell; may be empty.
     * @param settings that are added to its own.
     */
    synchronized void startBy(final String name, final String prefix, final Map<String, String> settings) {
        prefixes.put(name, prefix);
        settingsOf.put(name, new TreeMap<>(settings));
        write(name);
    }

    /** From its next start on, a process has more settings of its own. */
    synchronized void addSettings(final String name, final Map<String, String> settings) {
        final Map<String, String> all = settingsOf.computeIfAbsent(name, key -> new TreeMap<>());
        settings.forEach((key, value) -> all.merge(key, value, (before, now) -> together(key, before, now)));
        write(name);
    }

    /** Libraries that answer for the operating system stand side by side; any other setting replaces the last. */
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
