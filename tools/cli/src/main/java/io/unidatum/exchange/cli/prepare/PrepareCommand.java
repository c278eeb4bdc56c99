package io.unidatum.exchange.cli.prepare;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.deploy.ClassArchiveCommand;
import io.unidatum.exchange.cli.embedded.Distribution;
import io.unidatum.exchange.cli.embedded.PostgresTemplate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;

/** {@code exchange prepare}: part of the build. Does nothing when what it makes is up to date. */
@Command(
        name = "prepare",
        hidden = true,
        description = "Part of the build: prepares PostgreSQL and the classes so that the exchange starts quickly.")
public final class PrepareCommand extends BaseCommand {
    private static final long TIMEOUT_S = 150;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Distribution.home()
                .orElseThrow(() -> new UserError("'prepare' works on a distribution: start it by bin/exchange"));
        try {
            new PostgresTemplate(home.resolve("embedded")).prepare();
        } catch (final UserError ex) {
            // Not on this machine: 'run' will say so if it needs the server.
            warn("PostgreSQL is not prepared: " + ex.getMessage());
        }
        classes(home.resolve("lib"));
        return 0;
    }

    private void classes(final Path lib) throws IOException, InterruptedException {
        final boolean isAot = ClassArchiveCommand.KEEPS_PROFILES;
        final String name = "classes-" + System.getProperty("java.version");
        final Path archive = lib.resolve(name + (isAot ? ".aot" : ".jsa"));
        final Path lean = lib.resolve(name + "-lean.aot");
        final Path stampFile = lib.resolve(archive.getFileName() + ".stamp");
        final String stamp = stamp(lib);
        if (Files.exists(archive)
                && Files.exists(stampFile)
                && Files.readString(stampFile).equals(stamp)) {
            return;
        }
        Files.deleteIfExists(archive);
        Files.deleteIfExists(lean);
        // Not beside the jars: the launcher must find no file that is still being written.
        final Path folder = Files.createTempDirectory(lib.getParent(), "prepare");
        final Path made = folder.resolve("classes");
        final Path madeLean = folder.resolve("lean");
        final Path log = folder.resolve("log");
        try {
            final String recording = " -XX:AOTConfiguration=" + folder.resolve("recording");
            final String create = "-XX:AOTMode=create" + recording + " -XX:AOTCache=";
            final boolean isMade = isAot
                    ? train(lib, log, "-XX:AOTMode=record" + recording)
                            && train(lib, log, create + made, create + madeLean + " -XX:-AOTClassLinking")
                    : train(lib, log, "-XX:ArchiveClassesAtExit=" + made);
            if (!isMade || !Files.exists(made)) {
                warn("classes are not prepared, starts will be slower: "
                        + Files.readAllLines(log).stream().reduce("", (first, second) -> second));
                return;
            }
            if (isAot) {
                Files.move(madeLean, lean, StandardCopyOption.ATOMIC_MOVE);
            }
            Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
            Files.writeString(stampFile, stamp);
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** Runs a JVM with each of the options, side by side, and returns whether all have succeeded. */
    private static boolean train(final Path lib, final Path log, final String... options)
            throws IOException, InterruptedException {
        final List<Process> processes = new ArrayList<>();
        for (final String each : options) {
            final ProcessBuilder builder = new ProcessBuilder(
                            lib.resolveSibling("bin").resolve("exchange").toString(), "train-all")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().put("EXCHANGE_JAVA_OPTS", each);
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            processes.add(builder.start());
        }
        for (final Process process : processes) {
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        }
        return processes.stream().allMatch(process -> process.exitValue() == 0);
    }

    private void warn(final String text) {
        spec.commandLine().getErr().println("exchange: " + text);
    }

    /** With the folder: the JVM does not use classes that were prepared in another one. */
    private static String stamp(final Path lib) throws IOException {
        try (Stream<Path> files = Files.list(lib)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .map(file -> file.getFileName() + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .collect(Collectors.joining("\n", System.getProperty("java.vm.version") + " " + lib + "\n", "\n"));
        }
    }
}
