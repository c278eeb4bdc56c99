package io.unidatum.exchange.cli.prepare;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.embedded.PostgresTemplate;
import io.unidatum.exchange.cli.operator.deploy.ClassCache;
import io.unidatum.exchange.cli.running.Distribution;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@code exchange prepare}: a build step that speeds up later starts. Does nothing if its output is up to date. */
@Command(
        name = "prepare",
        hidden = true,
        description = "Part of the build: prepares PostgreSQL and the classes so that the exchange starts quickly.")
public final class PrepareCommand extends BaseCommand {
    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Distribution.home()
                .orElseThrow(() -> new UserError("'prepare' works on a distribution: start it by bin/exchange"));
        try {
            new PostgresTemplate(home.resolve("embedded")).prepare();
        } catch (final UserError ex) {
            // PostgreSQL is unavailable here; 'run' reports the error if it needs the server.
            warn("PostgreSQL is not prepared: " + ex.getMessage());
        }
        try {
            new ClassCache(home, "train-all", "server".equals(System.getenv("JVM_PROFILE"))).prepare();
        } catch (final UserError ex) {
            warn("classes are not prepared, so starts will be slower. " + ex.getMessage());
        }
        return 0;
    }

    private void warn(final String text) {
        spec.commandLine().getErr().println("exchange: " + text);
    }
}
