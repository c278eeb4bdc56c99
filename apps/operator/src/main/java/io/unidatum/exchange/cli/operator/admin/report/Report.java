package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.gateway.protocol.rest.CsvText;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that streams the rows of one query as CSV. */
abstract class Report extends DataCommand implements UsesRunningSettings {
    private static final String STANDARD_OUTPUT = "-";

    @Mixin
    private PostgresSettings postgres;

    @Option(
            names = "--output",
            required = true,
            paramLabel = "FILE",
            description =
                    "A new file, which appears only once it is complete; " + STANDARD_OUTPUT + " for standard output")
    private Path file;

    private long rows;

    /** A statement and the values of its parameters. */
    record Query(String sql, List<Object> values) {}

    /** Returns the header, with commas between the names. */
    abstract String columns();

    /**
     * Returns the query of the report's rows.
     *
     * @throws UserError if the snapshot cannot give an exact answer.
     */
    abstract Query query(LedgerSnapshot ledger);

    /** Appends the cells of one row. */
    abstract void write(ResultSet row, CsvText csv) throws SQLException;

    /** Returns the zone of the report's local times. */
    ZoneId zone() {
        return ZoneOffset.UTC;
    }

    /** Reads a sum in units of 10<sup>-8</sup>, which may exceed 64 bits. */
    static BigInteger sum(final ResultSet row, final String column) throws SQLException {
        return row.getBigDecimal(column).toBigIntegerExact();
    }

    @Override
    public final Integer call() {
        try (ReportOutput output = open();
                Connection connection =
                        postgres.connections(data, "exchange-report").getConnection()) {
            final LedgerSnapshot ledger = LedgerSnapshot.begin(connection);
            stream(connection, query(ledger), output);
            output.complete();
            spec.commandLine().getErr().println("Rows written: " + rows + ", from " + ledger.describe());
            return 0;
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        } catch (final IOException ex) {
            throw unwritable(ex);
        } catch (final UncheckedIOException ex) {
            throw unwritable(ex.getCause());
        }
    }

    private ReportOutput open() throws IOException {
        return file.toString().equals(STANDARD_OUTPUT) ? new PrintedOutput(out()) : FileOutput.create(file);
    }

    private void stream(final Connection connection, final Query query, final ReportOutput output)
            throws SQLException, IOException {
        // The header goes out with the first row, so that a query that fails prints nothing.
        final CsvText csv = new CsvText(zone()).header(columns().split(","));
        final Sql.RowConsumer writeLine = row -> {
            write(row, csv);
            rows++;
            try {
                output.write(csv.end().take());
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        };
        Sql.stream(connection, query.sql(), writeLine, query.values().toArray());
        output.write(csv.take());
    }

    private UserError unwritable(final IOException failure) {
        return new UserError("the report cannot be written to " + file + ": " + failure.getMessage());
    }
}
