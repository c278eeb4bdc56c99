package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Parses the launcher's pid file, which has one line per process: name, pid and start time. */
public final class ProcessList {
    private ProcessList() {}

    /** Returns the process ids by name. */
    public static Map<String, Long> read(final Path dataFolder) {
        return Unchecked.get(() -> {
            final Map<String, Long> pids = new HashMap<>();
            for (final String line :
                    Files.readAllLines(dataFolder.resolve("run").resolve("pids"))) {
                final String[] words = line.strip().split("\\s+");
                if (words.length >= 2) {
                    pids.put(words[0], Long.parseLong(words[1]));
                }
            }
            return pids;
        });
    }
}
