package io.unidatum.exchange.cli.operator.admin.report;

import static io.unidatum.exchange.cli.operator.admin.report.ReportLedger.TRADES_PER_MONTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a report that cannot be complete says so, and leaves nothing that looks complete. */
@Slow
class ReportFailuresTest {
    private static final String ALL_TRADES = "admin report trades --from 2024-01-01 --output -";
    private static final String REPORT_SESSION =
            " FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'exchange-report'";

    @TempDir
    private Path folder;

    private ReportLedger ledger;

    @BeforeEach
    void createLedger(@TempDir final Path archive) {
        ledger = new ReportLedger(archive);
    }

    @Test
    void shouldRefuseATimeThatTheLedgerHasNotReachedAndNameBadInput() {
        assertThat(ledger.report("trades --from 2024-04-01 --through 2024-04-28"))
                .hasLineCount(1 + TRADES_PER_MONTH);
        assertThat(ledger.refusal("trades --from 2024-04-01 --through 2024-04-29"))
                .contains("has not reached 2024-04-30T00:00:00Z", "latest event is from 2024-04-29T00:00:00Z");
        assertThat(ledger.refusal("balances --at 2024-04-29T00:00:00.000001Z")).contains("exchange status");
        assertThat(ledger.refusal("fees --from 2200-01-01")).contains("in the future");

        assertThat(ledger.refusal("fees --from 2024-02-02 --through 2024-02-01"))
                .contains("is after the last day");
        assertThat(ledger.refusal("balances --at 2024-02-01")).contains("is not a time in UTC or with an offset");
        assertThat(ledger.refusal("trades --from 2024-02-01 --zone Mars")).contains("--zone", "Mars");
    }

    @Test
    void shouldLeaveNoFileAfterAFailureAndReplaceNone() throws IOException {
        final Path file = folder.resolve("balances.csv");
        final String command = "admin report balances --output " + file;

        assertThat(ledger.run(command + " --at 2200-01-01T00:00:00Z").status()).isOne();
        try (FileOutput output = FileOutput.create(file)) {
            output.write("line\r\n".repeat(10_000));
            assertThat(file).doesNotExist();
        }
        assertThat(folder).isEmptyDirectory();
        assertThat(ledger.run(command + "/below").err()).contains(file + " is not a folder");

        Files.writeString(file, "last month");
        assertThat(ledger.run(command).err()).contains("exists already");
        assertThat(file).hasContent("last month");
    }

    /** A report that read all its rows before it printed the first would succeed here. */
    @Test
    void shouldStreamAndMarkAPrintedReportWhoseConnectionIsLost() {
        final ReportLedger.Result result = ledger.run(ALL_TRADES, new StringWriter() {
            @Override
            public void write(final String text, final int offset, final int length) {
                if (getBuffer().isEmpty()) {
                    endReportSession();
                }
                super.write(text, offset, length);
            }
        });

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("PostgreSQL at ");
        assertThat(result.out()).startsWith("time,").endsWith("\r\n" + PrintedOutput.INCOMPLETE + "\r\n");
    }

    @Test
    void shouldFailIfStandardOutputIsClosed() throws IOException {
        final Writer closed = Writer.nullWriter();
        closed.close();

        final ReportLedger.Result result = ledger.run(ALL_TRADES, closed);

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("standard output is closed");
    }

    @Test
    void shouldNoticeAPeriodThatIsArchivedWhileTheReportBegins() throws SQLException {
        ledger.output("history archive --before 2024-02-01");
        ledger.output("history restore --from 2024-01-01 --before 2024-02-01");
        try (Connection archiver = ledger.connect()) {
            archiver.setAutoCommit(false);
            Sql.execute(archiver, "DROP TABLE trades_2024_01_01; UPDATE archive_periods SET state = 'archived'");

            final CompletableFuture<String> refusal =
                    CompletableFuture.supplyAsync(() -> ledger.refusal("trades --from 2024-01-01"));
            await().atMost(Duration.ofMinutes(1)).until(() -> ledger.query("SELECT wait_event_type" + REPORT_SESSION)
                    .contains("Lock"));
            archiver.commit();

            assertThat(refusal.join()).contains("needs archived history");
        }
    }

    private void endReportSession() {
        try {
            assertThat(ledger.query("SELECT pg_terminate_backend(pid, 60000)" + REPORT_SESSION))
                    .containsExactly("t");
        } catch (final SQLException ex) {
            throw new AssertionError(ex);
        }
    }
}
