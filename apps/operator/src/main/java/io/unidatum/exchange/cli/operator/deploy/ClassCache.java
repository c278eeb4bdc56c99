package io.unidatum.exchange.cli.operator.deploy;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Builds the CDS archive or AOT cache that speeds up JVM start. It is stored next to the distribution's jars. */
public final class ClassCache {
    private static final long TIMEOUT_S = 150;
    private static final long ABANDONED_MS = TimeUnit.HOURS.toMillis(1);
    private static final int SHOWN_LINES = 10;
    private static final String WORK = "prepare";

    private final Path lib;
    private final String training;

    /** Creates an instance. {@code training} is the command that is run to determine which classes to cache. */
    public ClassCache(final Path distribution, final String training) {
        this.lib = distribution.resolve("lib");
        this.training = training;
    }

    /**
     * Builds the cache for this JVM, unless it is up to date.
     *
     * @throws UserError if the training run fails.
     */
    public void prepare() throws IOException, InterruptedException {
        final boolean isAot = ClassArchiveCommand.KEEPS_PROFILES;
        final String name = "classes-" + System.getProperty("java.version");
        final Path archive = lib.resolve(name + (isAot ? ".aot" : ".jsa"));
        final Path lean = lib.resolve(name + "-lean.aot");
        final Path stampFile = lib.resolve(archive.getFileName() + ".stamp");
        final String stamp = stamp();
        if (Files.exists(archive)
                && Files.exists(stampFile)
                && Files.readString(stampFile).equals(stamp)) {
            return;
        }
        Files.deleteIfExists(archive);
        Files.deleteIfExists(lean);
        removeAbandonedWork();
        // Build in a temporary folder, so that the launcher never picks up a partly written file.
        final Path folder = Files.createTempDirectory(lib.getParent(), WORK);
        final Path made = folder.resolve("classes");
        final Path madeLean = folder.resolve("lean");
        final Path log = folder.resolve("log");
        try {
            final String recording = " -XX:AOTConfiguration=" + folder.resolve("recording");
            final String create = "-XX:AOTMode=create" + recording + " -XX:AOTCache=";
            final boolean isMade = isAot
                    ? train(log, "-XX:AOTMode=record" + recording)
                            && train(log, create + made, create + madeLean + " -XX:-AOTClassLinking")
                    : train(log, "-XX:ArchiveClassesAtExit=" + made);
            if (!isMade || !Files.exists(made)) {
                final List<String> lines = Files.readAllLines(log);
                throw new UserError("'" + training + "' failed or took over " + TIMEOUT_S + " s: "
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())));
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

    /** Deletes the work folders of killed runs. Recent ones are kept, because they may belong to a concurrent run. */
    private void removeAbandonedWork() throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(lib.getParent(), WORK + "[0-9]*")) {
            for (final Path folder : folders) {
                if (System.currentTimeMillis() - folder.toFile().lastModified() > ABANDONED_MS) {
                    IoUtil.delete(folder.toFile(), true);
                }
            }
        }
    }

    /** Runs one JVM per option string in parallel, and returns whether all succeeded. */
    private boolean train(final Path log, final String... options) throws IOException, InterruptedException {
        final List<Process> processes = new ArrayList<>();
        for (final String each : options) {
            final ProcessBuilder builder = new ProcessBuilder(
                            lib.resolveSibling("bin").resolve("exchange").toString(), training)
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

    /** Fingerprints the JVM, the jars and their folder. The JVM ignores a cache that was built in another folder. */
    private String stamp() throws IOException {
        try (Stream<Path> files = Files.list(lib)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .map(file -> file.getFileName() + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .collect(Collectors.joining("\n", System.getProperty("java.vm.version") + " " + lib + "\n", "\n"));
        }
    }
}
