package io.unidatum.exchange.cli.operator.admin.report;

import static io.unidatum.exchange.cli.operator.admin.report.ReportLedger.TRADES_PER_MONTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the reports with the revenue, statements and ledger entries, before and after archiving. */
@Slow
class ReportTotalsTest {
    private static final String FEBRUARY = " --from 2024-02-01 --through 2024-02-29";

    /** A month's first trade takes place exactly at its start. */
    private static final List<String> TIMES =
            List.of("2024-01-10T12:00:00Z", "2024-02-01T00:00:00Z", "2024-02-15T01:00:00+01", "2024-03-01T00:00:00Z");

    private static final String SUMS_OF_ENTRIES = """
            SELECT account_id, asset, trim_scale(sum(amount)) FROM ledger_entries_decimal
            WHERE booked_at < '%s' AND account_id > 0 GROUP BY 1, 2 HAVING sum(amount) <> 0
            ORDER BY 1, asset COLLATE "C\"""";

    @TempDir
    private Path folder;

    private ReportLedger ledger;

    @BeforeEach
    void createLedger(@TempDir final Path archive) {
        ledger = new ReportLedger(archive);
    }

    @Test
    void shouldCloseAMonthAsTheManualShowsThoughTheMonthBeforeIsArchived() throws IOException, SQLException {
        final List<String> paidIn = ledger.query("SELECT asset, trim_scale(-sum(amount)) FROM ledger_entries_decimal"
                + " WHERE account_id < 0 AND booked_at < '2024-03-01Z' GROUP BY 1");
        ledger.output("history archive --before 2024-02-01");

        Files.readAllLines(Repository.file("docs/operators/reports.md")).stream()
                .filter(line -> line.startsWith("exchange "))
                .map(line -> line.replace("exchange ", "").replace("--output ", "--output " + folder + "/"))
                .forEach(ledger::output);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("balances.csv", "trades.csv", "fees.csv");
        final List<CSVRecord> balances = rows(Files.readString(folder.resolve("balances.csv")));
        assertThat(paidIn).hasSize(12).allSatisfy(line -> {
            final String[] cells = line.split("\\|");
            assertThat(sum(where(balances, "asset", cells[0]), "balance")).isEqualByComparingTo(cells[1]);
        });
        for (final String account : List.of("1", "1000", "1006")) {
            assertThat(cells(where(balances, "account", account), "asset", "balance"))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(closingBalances(account));
        }
        assertMatchRevenue(
                rows(Files.readString(folder.resolve("trades.csv"))),
                rows(Files.readString(folder.resolve("fees.csv"))));
    }

    @Test
    void shouldGiveTheSameBalancesOrNameTheRestoreThatTheyNeed() throws IOException, SQLException {
        final List<String> expected = TIMES.stream().map(this::balancesAt).toList();
        for (int i = 0; i < TIMES.size(); i++) {
            assertThat(cells(rows(expected.get(i)), "account", "asset", "balance"))
                    .isNotEmpty()
                    .isEqualTo(ledger.query(SUMS_OF_ENTRIES.formatted(TIMES.get(i))));
        }
        final String latest = ledger.report("balances");
        assertThat(cells(rows(latest), "account", "asset", "balance"))
                .isEqualTo(ledger.query(SUMS_OF_ENTRIES.formatted("infinity")));

        ledger.output("history archive --before 2024-03-01");
        assertThat(ledger.report("balances")).isEqualTo(latest);
        assertThat(balancesAt(TIMES.get(3))).isEqualTo(expected.get(3));
        assertThat(ledger.refusal("balances --at " + TIMES.get(0)))
                .contains("exchange history restore --from 2024-01-01 --before 2024-02-01");
        assertThat(ledger.refusal("balances --at " + TIMES.get(2)))
                .contains("exchange history restore --from 2024-02-01 --before 2024-03-01");

        ledger.output("history restore --from 2024-01-01 --before 2024-02-01");
        assertThat(balancesAt(TIMES.get(0))).isEqualTo(expected.get(0));
        assertThat(balancesAt(TIMES.get(1))).isEqualTo(expected.get(1));

        ledger.output("history restore --from 2024-02-01 --before 2024-03-01");
        ledger.output("history archive --before 2024-02-01");
        assertThat(balancesAt(TIMES.get(2))).isEqualTo(expected.get(2));
    }

    @Test
    void shouldRefuseTheTradesAndFeesOfArchivedDaysUntilTheyAreRestored() {
        final String days = " --from 2024-01-20 --through 2024-02-10";
        final String trades = ledger.report("trades" + days);
        final String fees = ledger.report("fees" + days);
        final String restore = "history restore --from 2024-01-01 --before 2024-02-01";

        ledger.output("history archive --before 2024-02-01");
        assertThat(ledger.refusal("trades" + days)).contains(restore);
        assertThat(ledger.refusal("fees" + days)).contains(restore);
        assertThat(ledger.refusal("fees" + FEBRUARY + " --zone Europe/Berlin")).contains(restore);

        ledger.output(restore);
        assertThat(ledger.report("trades" + days)).isEqualTo(trades);
        assertThat(ledger.report("fees" + days)).isEqualTo(fees);
    }

    @Test
    void shouldWriteNamesAsTextAndRebatesAsNumbers() throws IOException {
        final String name = "\"'=HYPERLINK(\"\"x\"\"), Müller\"";
        assertThat(ledger.report("balances")).contains("\r\n1006,1005," + name + ",'007,USD,");

        final String fees = ledger.report("fees" + FEBRUARY);
        assertThat(fees).contains("\r\n1005," + name + ",USD,").doesNotContain("\r\n1006,");
        assertThat(where(rows(fees), "customer", "1000").get(0).get("net_fees")).matches("-0\\.\\d+");

        assertThat(ledger.report("trades --from 2024-02-01 --through 2024-02-01 --zone Asia/Tokyo")
                        .lines())
                .startsWith(
                        "time,utc_time,trade_id,symbol,kind,taker_side,price,quantity,quote_quantity,fee_asset,"
                                + "maker_customer,maker_account,maker_order_id,maker_fee,"
                                + "taker_customer,taker_account,taker_order_id,taker_fee,sequence",
                        "2024-02-01 09:00:00.000,2024-02-01T00:00:00.000000Z,401,A11/USD,continuous,sell,140.33,0.01,"
                                + "1.4033,USD,1000,1000,501,-0.0014033,1005,1005,502,0.0028066,1312")
                .hasSize(1 + 9);
    }

    private void assertMatchRevenue(final List<CSVRecord> trades, final List<CSVRecord> fees) throws IOException {
        final List<CSVRecord> revenue = where(rows(ledger.output("admin revenue --csv" + FEBRUARY)), "asset", "USD");
        for (final String column : List.of("trading_fees", "rebates", "withdrawal_fees")) {
            assertThat(sum(fees, column)).as(column).isPositive().isEqualByComparingTo(sum(revenue, column));
        }
        assertThat(sum(fees, "net_fees")).isEqualByComparingTo(sum(revenue, "revenue"));
        assertThat(sum(fees, "quote_volume"))
                .isEqualByComparingTo(sum(revenue, "volume").multiply(BigDecimal.valueOf(2)));

        assertThat(trades)
                .hasSize(TRADES_PER_MONTH)
                .extracting(row -> Long.valueOf(row.get("trade_id")))
                .isSorted();
        assertThat(sum(trades, "quote_quantity")).isEqualByComparingTo(sum(revenue, "volume"));
        assertThat(sum(trades, "maker_fee").add(sum(trades, "taker_fee")))
                .isEqualByComparingTo(sum(revenue, "trading_fees").subtract(sum(revenue, "rebates")));
        assertThat(sum(where(trades, "taker_customer", "1005"), "taker_fee"))
                .isEqualByComparingTo(sum(where(fees, "customer", "1005"), "trading_fees"));
    }

    private String balancesAt(final String time) {
        return ledger.report("balances --at " + time);
    }

    private List<String> closingBalances(final String account) {
        return ledger.output("admin statement " + account + FEBRUARY)
                .lines()
                .skip(2)
                .map(line -> line.strip().replaceFirst(" +\\S+ +", "|"))
                .toList();
    }

    private static List<CSVRecord> rows(final String csv) throws IOException {
        return CSVFormat.RFC4180
                .builder()
                .setHeader()
                .get()
                .parse(new StringReader(csv))
                .getRecords();
    }

    private static List<CSVRecord> where(final List<CSVRecord> rows, final String column, final String value) {
        return rows.stream().filter(row -> row.get(column).equals(value)).toList();
    }

    private static List<String> cells(final List<CSVRecord> rows, final String... columns) {
        return rows.stream()
                .map(row ->
                        String.join("|", List.of(columns).stream().map(row::get).toList()))
                .toList();
    }

    private static BigDecimal sum(final List<CSVRecord> rows, final String column) {
        return rows.stream().map(row -> new BigDecimal(row.get(column))).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
