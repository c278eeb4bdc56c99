package io.unidatum.exchange.cli.running;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The layout of the folder that holds all data of a local exchange.
 *
 * @param root the absolute path of the folder.
 */
public record LocalDataFolder(Path root) {
    /** The file that marks the folder as an exchange's. */
    public Path marker() {
        return root.resolve(".exchange-data");
    }

    /** The folder of the processes' logs. */
    public Path logs() {
        return root.resolve("logs");
    }

    public Path log(final String process) {
        return logs().resolve(process + ".log");
    }

    /** The folder for runtime files, such as the pid file and the lock. */
    public Path runtime() {
        return root.resolve("run");
    }

    /** The file that lists the processes. */
    public Path pidFile() {
        return runtime().resolve("pids");
    }

    /** The file with the settings of the running exchange. */
    public Path settings() {
        return runtime().resolve("settings");
    }

    /** The file that records how the cluster was bootstrapped. */
    public Path bootstrapMark() {
        return runtime().resolve("bootstrapped");
    }

    /** Returns the content of the {@link #bootstrapMark} file. */
    public static String bootstrapLine(final List<String> publicKeys, final boolean testAccounts) {
        return "1 " + String.join(" ", publicKeys) + " " + testAccounts;
    }

    /** Returns whether the exchange was set up without test accounts, and may therefore hold real orders and funds. */
    public boolean isProduction() {
        try {
            return Files.exists(bootstrapMark())
                    && Files.readString(bootstrapMark()).strip().endsWith(" false");
        } catch (final IOException ex) {
            return true;
        }
    }

    /** The folder of the embedded servers' binaries. It is the distribution's, if the build has prepared one. */
    public Path binaries() {
        return Distribution.home()
                .map(home -> home.resolve("embedded"))
                .filter(Files::isDirectory)
                .orElse(root.resolve("embedded"));
    }

    /** Returns whether the folder contains the marker file of an exchange. */
    public boolean isOurs() {
        return Files.exists(marker());
    }
}
