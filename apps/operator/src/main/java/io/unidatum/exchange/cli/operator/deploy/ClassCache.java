package io.unidatum.exchange.cli.operator.deploy;

import io.unidatum.exchange.cli.base.UserError;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

/**
 * Builds the CDS archive or the AOT caches that speed up a JVM's start. They are stored next to the distribution's
 * jars, and the launcher script chooses among them.
 */
public final class ClassCache {
    private static final long TIMEOUT_S = 150;
    private static final long ABANDONED_MS = TimeUnit.HOURS.toMillis(1);
    private static final int SHOWN_LINES = 10;
    private static final String WORK = "prepare";
    private static final String LOG = "log";
    private static final String ZGC = " -XX:-UseSerialGC -XX:+UseZGC";
    private static final String RECORD = "-XX:AOTMode=record -XX:AOTConfiguration=recording";

    /**
     * Leaves out machine code, which JDK 25 runs without checking that the processor has its instructions. A cache from
     * another machine could otherwise crash the process.
     */
    private static final String CREATE = "-XX:AOTMode=create -XX:AOTConfiguration=recording"
            + " -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:AOTCache=";

    private static final String NAME = "classes-" + System.getProperty("java.version");
    private static final String MAIN_CACHE = NAME + (ClassArchiveCommand.KEEPS_PROFILES ? ".aot" : ".jsa");
    private static final String LEAN_CACHE = NAME + "-lean.aot";
    private static final String ZGC_CACHE = NAME + "-zgc.aot";

    private final Path lib;
    private final String training;
    private final List<String> caches = new ArrayList<>(List.of(MAIN_CACHE));

    /**
     * Creates an instance.
     *
     * @param training the command that is run to determine which classes to cache.
     * @param includesZgc whether to build the cache for ZGC too, which gateways use in the server profile.
     *     That takes a second training run.
     */
    public ClassCache(final Path distribution, final String training, final boolean includesZgc) {
        this.lib = distribution.toAbsolutePath().resolve("lib");
        this.training = training;
        if (ClassArchiveCommand.KEEPS_PROFILES) {
            caches.add(LEAN_CACHE);
            if (includesZgc) {
                caches.add(ZGC_CACHE);
            }
        }
    }

    /**
     * Builds the caches for this JVM, unless they are up to date.
     *
     * @throws UserError if the folder is read-only, or a training run fails.
     */
    public void prepare() throws IOException, InterruptedException {
        final Path stampFile = lib.resolve(MAIN_CACHE + ".stamp");
        final Path checksumFile = lib.resolve(NAME + ".jars");
        final String stamp = stamp();
        final String checksums = checksums();
        if (caches.stream().map(lib::resolve).allMatch(Files::exists)
                && holds(stampFile, stamp)
                && holds(checksumFile, checksums)) {
            return;
        }
        if (!Files.isWritable(lib)) {
            throw new UserError(lib + " is read-only for this user: run the command as its owner");
        }
        Files.deleteIfExists(checksumFile);
        for (final String cache : List.of(MAIN_CACHE, LEAN_CACHE, ZGC_CACHE)) {
            Files.deleteIfExists(lib.resolve(cache));
        }
        removeAbandonedWork();
        // Build in a temporary folder, so that the launcher never picks up a partly written file.
        final Path folder = Files.createTempDirectory(lib.getParent(), WORK);
        try {
            if (!build(folder) || !caches.stream().map(folder::resolve).allMatch(Files::exists)) {
                final List<String> lines = Files.readAllLines(folder.resolve(LOG));
                throw new UserError("'" + training + "' failed or took over " + TIMEOUT_S + " s: "
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())));
            }
            for (final String cache : caches) {
                Files.move(folder.resolve(cache), lib.resolve(cache), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.writeString(stampFile, stamp);
            Files.writeString(checksumFile, checksums);
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private static boolean holds(final Path file, final String text) throws IOException {
        return Files.exists(file) && Files.readString(file).equals(text);
    }

    private boolean build(final Path folder) throws IOException, InterruptedException {
        if (!ClassArchiveCommand.KEEPS_PROFILES) {
            return train(folder, "-XX:ArchiveClassesAtExit=" + MAIN_CACHE);
        }
        if (caches.contains(ZGC_CACHE) && !(train(folder, RECORD + ZGC) && train(folder, CREATE + ZGC_CACHE + ZGC))) {
            return false;
        }
        return train(folder, RECORD)
                && train(folder, CREATE + MAIN_CACHE, CREATE + LEAN_CACHE + " -XX:-AOTClassLinking");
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
    private boolean train(final Path folder, final String... options) throws IOException, InterruptedException {
        final List<Process> processes = new ArrayList<>();
        for (final String each : options) {
            final ProcessBuilder builder = new ProcessBuilder(
                            lib.resolveSibling("bin").resolve("exchange").toString(), training)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(folder.resolve(LOG).toFile()));
            // In the server profile, the training would run without the compiler that gathers profiles.
            builder.environment().remove("JVM_PROFILE");
            // Training reads no settings, and a relative path would not lead to the file from here.
            builder.environment().remove("EXCHANGE_ENV_FILE");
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

    /** Describes what the JVM may compare: its build, the jars' sizes and times, and before JDK 25 their folder. */
    private String stamp() throws IOException {
        final String jvm =
                System.getProperty("java.vm.version") + (ClassArchiveCommand.KEEPS_PROFILES ? "" : " " + lib);
        return jars().stream()
                .map(jar -> jar.getName() + " " + jar.length() + " " + jar.lastModified())
                .collect(Collectors.joining("\n", jvm + "\n", "\n"));
    }

    /** Returns the jars' checksums as the launcher script computes them before it uses a cache. */
    private String checksums() throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("cksum", "--"));
        jars().forEach(jar -> command.add(jar.getName()));
        final Process process = new ProcessBuilder(command)
                .directory(lib.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new UserError("the jars in " + lib + " cannot be read: " + output.strip());
        }
        return output;
    }

    private List<File> jars() throws IOException {
        try (Stream<Path> files = Files.list(lib)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .map(Path::toFile)
                    .toList();
        }
    }
}
