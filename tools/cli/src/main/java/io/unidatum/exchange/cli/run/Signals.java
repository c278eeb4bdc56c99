package io.unidatum.exchange.cli.run;

import java.io.IOException;

/** Sends signals by name, which the JDK does not support. */
final class Signals {
    private Signals() {}

    /** Sends TERM or INT, falling back to TERM if the {@code kill} command fails. */
    static void send(final ProcessHandle handle, final String signal) {
        if (!signal.equals("TERM")) {
            try {
                final Process kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + handle.pid())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                if (kill.waitFor() == 0) {
                    return;
                }
            } catch (final IOException ex) {
                // No shell is available; fall back to TERM.
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        }
        handle.destroy();
    }
}
