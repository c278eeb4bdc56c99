package io.unidatum.exchange.cli.running;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The contents of Linux's {@code /proc/PID/stat}. See proc_pid_stat(5). */
public final class ProcessStat {
    // The indexes count from the first field after the command name.
    private static final int STATE_FIELD = 0;
    private static final int SESSION_FIELD = 3;
    private static final int NICE_FIELD = 16;
    private static final int START_FIELD = 19;

    private final String pid;
    private final String[] fields;

    private ProcessStat(final String line) {
        pid = line.substring(0, line.indexOf(' '));
        // The name is in parentheses and may itself hold any character.
        fields = line.substring(line.lastIndexOf(')') + 2).strip().split(" ");
    }

    /** Reads the status from a process's folder in {@code /proc}. */
    public static ProcessStat read(final Path process) throws IOException {
        return new ProcessStat(Files.readString(process.resolve("stat")));
    }

    public boolean isSessionLeader() {
        return pid.equals(fields[SESSION_FIELD]);
    }

    public int nice() {
        return Integer.parseInt(fields[NICE_FIELD]);
    }

    boolean hasEnded() {
        return fields[STATE_FIELD].equals("Z") || fields[STATE_FIELD].equals("X");
    }

    /** Returns the start time in clock ticks since boot. */
    long startTicks() {
        return Long.parseLong(fields[START_FIELD]);
    }
}
