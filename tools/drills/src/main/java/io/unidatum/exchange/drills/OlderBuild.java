package io.unidatum.exchange.drills;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;

/**
 * Another build of the exchange: an existing distribution, or a commit built in a temporary clone.
 *
 * @param launcher the build's {@code bin/exchange}.
 */
public record OlderBuild(Path launcher, Path checkout) implements AutoCloseable {
    /**
     * Locates or compiles a build. Closing it deletes any temporary clone.
     *
     * @param from a distribution folder or a commit.
     * @throws IllegalArgumentException if {@code from} is neither.
     */
    public static OlderBuild of(final String from) throws IOException, InterruptedException {
        final Path given = Path.of(from).resolve("bin").resolve("exchange");
        if (Files.isExecutable(given)) {
            return new OlderBuild(given.toAbsolutePath(), null);
        }
        final Path home = DrillSettings.launcher().getParent();
        final Path repository = Path.of(run(home, "git", "rev-parse", "--show-toplevel"));
        final String commit;
        try {
            commit = run(repository, "git", "rev-parse", "--verify", "--end-of-options", from + "^{commit}");
        } catch (final IOException ex) {
            throw new IllegalArgumentException(
                    "FROM=" + from + " is neither a distribution's folder nor a commit of " + repository, ex);
        }
        final Path checkout = Files.createTempDirectory("exchange-" + commit.substring(0, 8) + "-");
        final OlderBuild build = new OlderBuild(checkout.resolve("tools/cli/target/exchange/bin/exchange"), checkout);
        try {
            checkOut(repository, commit, checkout);
            run(
                    checkout,
                    "./mvnw",
                    "-B",
                    "-q",
                    "-DskipTests",
                    "-Dspotless.check.skip",
                    "-Dcheckstyle.skip",
                    "-Dskip.shellcheck",
                    "-pl",
                    "tools/cli",
                    "-am",
                    "package");
            // Without its class cache, every process of that build takes several times as long to start.
            run(checkout, build.launcher().toString(), "prepare");
            return build;
        } catch (final IOException | InterruptedException ex) {
            build.close();
            throw ex;
        }
    }

    @Override
    public void close() {
        if (checkout != null) {
            IoUtil.delete(checkout.toFile(), true);
        }
    }

    /**
     * Checks out a commit into a clone of its own. In a linked worktree, the Maven plugin that names the build would
     * report the commit of the main checkout.
     */
    static void checkOut(final Path repository, final String commit, final Path checkout)
            throws IOException, InterruptedException {
        run(checkout, "git", "clone", "--shared", "--no-checkout", repository.toString(), ".");
        run(checkout, "git", "checkout", "--detach", commit);
    }

    static String run(final Path folder, final String... command) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", List.of(command)) + " failed: " + output);
        }
        return output;
    }
}
