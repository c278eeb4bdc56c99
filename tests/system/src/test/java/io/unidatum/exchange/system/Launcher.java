package io.unidatum.exchange.system;

import io.unidatum.exchange.cli.operator.deploy.ClassArchiveCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Locates the launcher script of the built distribution. */
public final class Launcher {
    /** JVM options for processes that end before the C2 compiler pays off. Compiled classes need no verification. */
    public static final Map<String, String> QUICK_START = Map.of(
            "EXCHANGE_JAVA_OPTS",
            "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");

    private static final Path FILE = Path.of("../../tools/cli/target/exchange/bin/exchange");
    private static final Path CLASSES = FILE.resolveSibling("../lib/classes-" + System.getProperty("java.version")
            + (ClassArchiveCommand.KEEPS_PROFILES ? ".aot" : ".jsa"));
    private static final long TIMEOUT_S = 180;

    private Launcher() {}

    static Path file() {
        return FILE;
    }

    /**
     * Prepares the distribution as {@code make build} does, so that each process starts in half the time, and returns
     * its launcher.
     */
    static Path prepared() {
        try {
            final Path log = Files.createTempFile("exchange-prepare", ".log");
            try {
                final Process process = new ProcessBuilder(FILE.toString(), "prepare")
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
                final boolean ended = process.waitFor(TIMEOUT_S, TimeUnit.SECONDS);
                if (!ended) {
                    process.destroyForcibly().waitFor();
                }
                if (!ended || process.exitValue() != 0 || !Files.exists(CLASSES)) {
                    throw new IllegalStateException("the distribution was not prepared"
                            + (ended ? ": " : " within " + TIMEOUT_S + " s: ") + Files.readString(log));
                }
            } finally {
                Files.delete(log);
            }
            return FILE;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }
}
