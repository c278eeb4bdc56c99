package io.unidatum.exchange.cli.operator.admin.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** A ledger of January to April 2024 in both layouts, and the operator's commands against that ledger. */
final class ReportLedger {
    static final int TRADES_PER_MONTH = 400;

    /**
     * Gives the busy account rebates, and makes account 1006 a sub-account. The time steps back across the start of
     * 15 February. One of the withdrawals has failed.
     */
    private static final String VARIETY = """
            SET LOCAL session_replication_role = replica;
            UPDATE trades SET maker_fee = -maker_fee
            WHERE maker_account = 1000 AND trade_id >= (SELECT first_trade_id FROM ledger_layout);
            UPDATE trades SET traded_at = '2024-02-14 23:59:59Z' WHERE trade_id = 603;
            UPDATE balances b SET held = 7, available = e.total - 7
            FROM (SELECT account_id, asset_id, sum(amount) AS total FROM ledger_entries GROUP BY 1, 2) e
            WHERE (e.account_id, e.asset_id) = (b.account_id, b.asset_id);
            UPDATE accounts SET master_account = 1005, name = '007' WHERE account_id = 1006;
            INSERT INTO desk.names VALUES (1005, '=HYPERLINK("x"), Müller', '');
            INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, network_fee, address, state,
              requested_sequence, requested_at, ended_sequence, ended_at, request_id, actor)
            SELECT id, 1005, 12, 900000000, 500000000, 0, 'DE03', state, id, '2024-01-31Z', id, ended::timestamptz,
              gen_random_uuid(), 0
            FROM (VALUES (1, 2, '2024-01-31 23:59:59Z'), (2, 2, '2024-02-01Z'), (3, 3, '2024-02-02Z'),
              (4, 2, '2024-03-01Z')) AS w (id, state, ended)""";

    private static final TestPostgres.Preparation FOUR_MONTHS = (postgres, database) -> {
        new GeneratedLedger(postgres.connections(database), 8)
                .addMonths(4, TRADES_PER_MONTH)
                .switchLayoutHalfwayThrough(0)
                .markReconciled();
        postgres.execute(database, VARIETY);
    };

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase(FOUR_MONTHS);
    private final Map<String, String> settings;

    /** A command's exit status, standard output and standard error. */
    record Result(int status, String out, String err) {}

    ReportLedger(final Path archive) {
        settings = Map.of(
                "POSTGRES_PORT",
                Integer.toString(postgres.port()),
                "POSTGRES_DB",
                database,
                "POSTGRES_USER",
                TestPostgres.USER,
                "POSTGRES_PASSWORD",
                "postgres",
                "DATA_DIR",
                archive.toString(),
                "HISTORY_ARCHIVE_DIR",
                archive.toString());
    }

    /** Runs a command that must succeed, and returns its standard output. */
    String output(final String command) {
        final Result result = run(command);
        assertThat(result.status()).as(command + ": " + result.err()).isZero();
        return result.out();
    }

    String report(final String arguments) {
        return output("admin report " + arguments + " --output -");
    }

    /** Runs a report that must fail without printing a line, and returns its error. */
    String refusal(final String arguments) {
        final Result result = run("admin report " + arguments + " --output -");
        assertThat(result.status()).as(arguments).isNotZero();
        assertThat(result.out()).isEmpty();
        return result.err();
    }

    Result run(final String command) {
        return run(command, new StringWriter());
    }

    Result run(final String command, final Writer out) {
        final String[] arguments = command.split(" ");
        final StringWriter err = new StringWriter();
        final int status = OperatorCommandLine.of(settings, arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Result(status, out.toString(), err.toString());
    }

    List<String> query(final String sql) throws SQLException {
        return postgres.query(database, sql);
    }

    Connection connect() throws SQLException {
        return postgres.connect(database);
    }
}
