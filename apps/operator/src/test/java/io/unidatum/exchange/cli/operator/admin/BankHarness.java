package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Runs the operator's commands against a node and a ledger, which the tests of one class share. */
public abstract class BankHarness {
    public static Path folder;
    public static TestDatabase database;
    public static InProcessExchange exchange;
    static Map<String, String> environment;

    @BeforeAll
    static void start(@TempDir final Path temporary) throws IOException {
        folder = temporary;
        database = new TestDatabase(TestPostgres.shared());
        exchange = new ExchangeBuilder()
                .fundedAccounts(20)
                .ledgerWithChecks(database::configureLedger)
                .launch();
        environment = OperatorEnvironment.of(exchange, database, folder);
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(exchange);
    }

    /** Imports a file, and confirms its reading. */
    public static String importFile(final String content, final String... options) throws IOException {
        return importAsIs(
                content,
                Stream.concat(Stream.of("--confirm"), Stream.of(options)).toArray(String[]::new));
    }

    static String importAsIs(final String content, final String... options) throws IOException {
        final Path file = Files.writeString(folder.resolve("payments.csv"), content);
        return admin(Stream.concat(Stream.of("import", "USD", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Runs the first command that an import has printed for a row that is not matched. */
    static String book(final String output) {
        return admin(output.split("book it: exchange admin ")[1]
                .lines()
                .findFirst()
                .orElseThrow()
                .split(" "));
    }

    /** Returns the amount, reference and label of each deposit that has a reference. */
    public static List<String> deposits(final long account) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database.url(), TestPostgres.USER, "")) {
            OneTimeCommand.awaitLedger(connection, exchange.commit(TestCommands.recordStateHash()));
            return Sql.list(
                    connection,
                    "SELECT concat_ws(' ', trim_scale(decimal8(amount)), reference, label) FROM deposits"
                            + " WHERE account_id = ? AND reference IS NOT NULL ORDER BY sequence",
                    row -> row.getString(1),
                    account);
        }
    }

    public static String admin(final String... words) {
        final String[] arguments =
                Stream.concat(Stream.of("admin"), Stream.of(words)).toArray(String[]::new);
        final StringWriter out = new StringWriter();
        OperatorCommandLine.of(environment, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
        return out.toString();
    }
}
