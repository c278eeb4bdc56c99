package io.unidatum.exchange.benchmarks.arrivals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stops Linux from prolonging the calling thread's sleeps. The default of 50 µs would count as the exchange's latency.
 * Start no process meanwhile, because it would inherit the setting.
 */
final class TimerSlack {
    private final Path file;
    private final String before;

    private TimerSlack(final Path file) throws IOException {
        this.file = file;
        before = Files.readString(file).strip();
    }

    /** Sets the least slack there is, until the same thread calls {@link #restore}. */
    static TimerSlack minimise() throws IOException {
        final Path proc = Path.of("/proc");
        // The file is missing from a thread's own folder, but a thread can be addressed like a process.
        final Path threadId =
                Files.readSymbolicLink(proc.resolve("thread-self")).getFileName();
        final TimerSlack slack = new TimerSlack(proc.resolve(threadId).resolve("timerslack_ns"));
        Files.writeString(slack.file, "1");
        return slack;
    }

    void restore() throws IOException {
        Files.writeString(file, before);
    }
}
