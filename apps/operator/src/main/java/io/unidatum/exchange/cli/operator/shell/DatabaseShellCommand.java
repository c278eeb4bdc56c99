package io.unidatum.exchange.cli.operator.shell;

import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sqlline.SqlLine;

/** {@code exchange shell-db}: opens an SQL shell on the exchange's database. */
@Command(
        name = "shell-db",
        description = "Opens an SQL shell on the exchange's database: psql if it is installed, else sqlline.",
        footer = {"", "Statements can be piped in: echo 'SELECT count(*) FROM trades;' | exchange shell-db"})
public final class DatabaseShellCommand extends DataCommand implements UsesRunningSettings {
    @Mixin
    private PostgresSettings postgres;

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (Programs.has("psql")) {
            return Programs.run(
                    postgres.environment(data), postgres.command("psql", "--no-psqlrc", "--set=ON_ERROR_STOP=1"));
        }
        final List<String> arguments = new ArrayList<>(List.of(
                "-u",
                postgres.jdbcUrl(data),
                "-n",
                postgres.server.user,
                "-p",
                postgres.password(data),
                "-d",
                "org.postgresql.Driver",
                "--silent=true"));
        if (System.console() != null) {
            return run(arguments);
        }
        // Pass piped input as a file to bypass sqlline's line editor, which would treat the output as a terminal.
        final Path statements = Files.createTempFile("statements", ".sql");
        try {
            Files.copy(System.in, statements, StandardCopyOption.REPLACE_EXISTING);
            System.setProperty("org.jline.terminal.dumb", "true");
            arguments.addAll(List.of("--maxwidth=10000", "--headerinterval=0", "-f", statements.toString()));
            return run(arguments);
        } finally {
            Files.delete(statements);
        }
    }

    private static int run(final List<String> arguments) throws IOException {
        final SqlLine.Status status = new SqlLine().begin(arguments.toArray(String[]::new), null, false);
        return status == SqlLine.Status.OK ? 0 : 1;
    }
}
