package io.unidatum.exchange.cli.operator.deploy;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange secrets}: creates or checks the keys and passwords of a deployment. */
@Command(
        name = "secrets",
        description = {
            "Creates the keys and passwords that a deployment lacks, in a folder for each process, to be "
                    + "mounted as its DATA_DIR/secrets.",
            "POSTGRES_PASSWORD, REDIS_PASSWORD and API_MASTER_SECRET come from the settings, or are random. "
                    + "Existing secrets stay as they are."
        },
        footer = {
            "",
            "Back up ledger/custody.seed, which is the exchange's DEC, operator/operator.key, which "
                    + "controls the exchange, and backups/backup.key, which opens the backups."
        })
public final class SecretsCommand extends BaseCommand {
    @Parameters(paramLabel = "FOLDER", description = "The folder for the processes' folders.")
    private Path folder;

    @Option(names = "--check", description = "Create nothing; exit with 1 if a secret is missing or a default.")
    private boolean check;

    private final SettingSource source;

    public SecretsCommand(final SettingSource source) {
        this.source = source;
    }

    @Override
    public Integer call() {
        final DeploymentSecrets secrets = new DeploymentSecrets(folder.toAbsolutePath(), source);
        if (!check) {
            final List<String> made = secrets.make();
            out().println(made.isEmpty() ? "All secrets are there" : "Made " + String.join(", ", made));
            return 0;
        }
        final List<String> problems = secrets.problems();
        if (!problems.isEmpty()) {
            throw new UserError(String.join("\nexchange: ", problems));
        }
        out().println("All secrets are there, and none is a default");
        return 0;
    }
}
