package io.unidatum.exchange.cli.operator.shell;

import io.unidatum.exchange.cli.base.UserError;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Finds and runs programs installed on this machine. */
final class Programs {
    private Programs() {}

    static boolean has(final String name) {
        for (final String folder : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
            if (!folder.isEmpty() && Files.isExecutable(Path.of(folder, name))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Runs a program attached to this terminal and waits for it to exit.
     *
     * @param environment additional variables; pass secrets here rather than on the command line.
     * @return its exit code.
     */
    static int run(final Map<String, String> environment, final List<String> command) throws InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(environment);
        try {
            return builder.start().waitFor();
        } catch (final IOException ex) {
            throw new UserError(command.get(0) + " cannot be started: " + ex.getMessage());
        }
    }
}
