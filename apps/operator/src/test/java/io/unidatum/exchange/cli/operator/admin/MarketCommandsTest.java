package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Lists, changes and delists markets and assets with {@code exchange admin}, against a real node. */
@Slow
@Timeout(180)
class MarketCommandsTest {
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final String DAY = LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
    private static final String UNCHANGED = "Nothing is changed";

    @TempDir
    static Path folder;

    private static ExchangeTestCluster cluster;
    private static AdminRunner page;

    /** The node begins at an old version, where it accepts the ambiguous names that later ones must bear. */
    @BeforeAll
    static void launchWithAmbiguousNames() throws IOException {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(2, EncodingVersions.LIFECYCLES - 1);
        cluster.operatorKey().save(folder.resolve("operator.key"));
        final long one = Decimal8.ONE;
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            ExchangeTestCluster.accept(operator, TestCommands.createAsset(10, "3"));
            ExchangeTestCluster.accept(operator, TestCommands.createAsset(11, "AR"));
            ExchangeTestCluster.accept(operator, TestCommands.createAsset(12, "BUSD"));
            ExchangeTestCluster.accept(operator, TestCommands.createInstrument(10, "AR/BUSD", 11, 12, one, one, one));
            ExchangeTestCluster.accept(operator, TestCommands.setEncodingVersion(EncodingVersions.MIN_SERVED));
        }

        assertThat(admin(0, "create-asset 13 ARB")).startsWith("Asset ARB is created");
        assertThat(admin(1, "create-asset 14 777")).contains("could be taken for an asset's number");
        assertThat(admin(1, "create-instrument 11 ARB/USD --like ETH/USD")).contains("as ARBUSD, which is AR/BUSD");
        assertThat(admin(0, "create-instrument 11 AR/USD --like ETH/USD")).startsWith("Instrument AR/USD is created");
        bid((int) ExchangeTestCluster.DEC_USD, "1");
        assertThat(admin(0, "set-account " + ACCOUNT + " --status blocked")).contains("1 order is cancelled");
        admin(0, "set-account " + ACCOUNT + " --status active");
        page = new AdminRunner(
                SettingSource.load(environment()), cluster.operatorKey(), cluster.members(), "127.0.0.1");
        await().until(() -> page.status().connected());
    }

    @AfterAll
    static void close() {
        page.close();
        cluster.close();
    }

    @Test
    void shouldDescribeAnAsset() {
        final String create = "create-asset 20 1MPEPE --display-name Pépé --scale 1000000 --decimals 6";
        assertThat(admin(0, create))
                .startsWith("Asset 1MPEPE is created: number 20, shown as \"Pépé\", 1 1MPEPE is 1,000,000 coins, "
                        + "deposits and withdrawals have 6 decimals (sequence ")
                .contains("\"scale\": 1000000 in NETWORKS_FILE");
        assertThat(admin(0, create)).contains("exists already", UNCHANGED);
        assertThat(admin(1, "create-asset 20 1MPEPE --decimals 5")).contains("ALREADY_EXISTS", "6 decimals");
        assertThat(admin(1, "create-asset 21 1MPEPE")).contains("ALREADY_EXISTS", "1MPEPE has number 20");
        assertThat(admin(1, "create-asset 20 OTHER")).contains("ALREADY_EXISTS", "1MPEPE has number 20");

        assertThat(admin(0, "set-asset 1mpepe --scale 1000")).contains("\"Pépé\"", "1,000 coins", "6 decimals");
        assertThat(admin(0, "set-asset 1mpepe --scale 1000")).contains(UNCHANGED);
        assertThat(admin(0, "show assets")).containsPattern("20 1MPEPE +6 decimals +units of 1,000 coins +Pépé");
        assertThat(admin(1, "set-asset BTC --scale 1000")).contains("ASSET_IN_USE");
        assertThat(admin(1, "set-asset DEC --scale 1000")).contains("DEC cannot have a scale");
    }

    @Test
    void shouldNameTheCauseAndTheLimitOfWhatDoesNotFit() {
        assertThat(admin(1, "create-asset 900 1MBABYDOGE")).contains("1 to 8 upper-case letters", "this one has 10");
        assertThat(admin(1, "create-asset 900 ЕTH")).contains("contains 'Е' (U+0415)");
        assertThat(admin(1, "create-asset 66436 WRAPS")).contains("from 1 to 65534");
        assertThat(admin(1, "create-asset 900 A --display-name " + "é".repeat(33)))
                .contains("64 bytes", "has 66");
        assertThat(admin(1, "create-asset 900 A --decimals 264")).contains("from 0 to 8");
        assertThat(admin(1, "create-asset 900 A --scale 100")).contains("1, 1000 or 1000000");
        assertThat(admin(1, "create-instrument 4294967396 ETH/BTC --like DEC/BTC"))
                .contains("from 1 to 4294967294");
        assertThat(admin(1, "create-instrument 90 ETH/BTC/" + "X".repeat(30) + " --like DEC/BTC"))
                .contains("is not a symbol");
        assertThat(admin(1, "create-instrument 90 ETH/BTC --like DEC/BTC --lot 0.001"))
                .contains("INVALID_TICK_OR_LOT", "the lot must be a multiple of 0.01 ETH");
        assertThat(admin(1, "create-instrument 90 ETH/BTC --like DEC/BTC --max-quantity 100000000000"))
                .contains("up to 92233720368.54775807");
        assertThat(admin(1, "halt ETH/USD --reason Störung")).contains("64 printable ASCII", "'ö'");
        assertThat(admin(2, "relist ETH/USD --opens " + DAY + "T14:00")).contains("in UTC or with an offset");
    }

    @Test
    void shouldTellAStoredAssetsNameFromANumber() {
        assertThat(admin(1, "set-asset 3 --decimals 4")).contains("write name:BTC or name:3");
        assertThat(admin(0, "set-asset name:3 --decimals 4")).startsWith("Asset 3 is changed");
        assertThat(admin(0, "set-asset 10 --decimals 4"))
                .startsWith("Asset 3 has")
                .contains(UNCHANGED);
    }

    @Test
    void shouldAnnounceRescheduleAndOpenAMarket() {
        admin(0, "create-asset 30 SOL");
        final String create =
                "create-instrument 30 SOL/USD --like ETH/USD --opens " + DAY + "T15:00+01 --opening-auction 1h";
        assertThat(admin(0, create + " --min-notional 5 --protection-band 2.5%"))
                .contains("tick 0.01 USD, lot 0.0001 SOL, minimum order value 5 USD", "2.5 % (25,000 ppm)")
                .contains("opens at " + DAY + " 14:00:00 UTC, with an auction of 1h")
                .doesNotContain("Warning");
        assertThat(admin(0, create + " --min-notional 5 --protection-band 25000"))
                .contains(UNCHANGED);
        assertThat(admin(1, create)).contains("ALREADY_EXISTS", "minimum order value 5 USD");
        assertThat(admin(0, "show instruments"))
                .containsPattern("SOL/USD +halted .* 5 announced " + DAY + "T14:00:00Z 1h");
        assertThat(admin(1, "resume SOL/USD")).contains("NOT_LISTED", "reschedule SOL/USD --now");
        assertThat(admin(1, "halt SOL/USD"))
                .contains("NOT_LISTED", "reschedule SOL/USD --announced")
                .doesNotContain("--now");
        assertThat(admin(1, "relist SOL/USD")).contains("is not delisted");

        final String reschedule = "reschedule SOL/USD --opens " + DAY + "T16:00Z";
        assertThat(admin(0, reschedule)).contains("16:00:00 UTC, with an auction of 1h (sequence ");
        assertThat(admin(0, reschedule)).contains(UNCHANGED);
        assertThat(admin(1, "reschedule SOL/USD --opens 2020-01-01T00:00Z")).contains("INVALID_OPEN_TIME");
        assertThat(admin(0, "reschedule SOL/USD --announced")).contains("when an operator says so");
        assertThat(admin(0, "reschedule SOL/USD --now")).startsWith("SOL/USD opens now, with an auction of 1h");
        assertThat(admin(0, "reschedule SOL/USD --now")).contains("the status auction", UNCHANGED);
        assertThat(admin(1, reschedule)).contains("ALREADY_LISTED");
    }

    @Test
    void shouldPreviewAndChangeTermsAndThenDelistAndRelist() {
        admin(0, "create-asset 40 LTC");
        admin(0, "create-instrument 40 LTC/USD --like DEC/USD");
        bid(40, "100.01", "100.05", "100.1");

        assertThat(admin(0, "instrument-terms LTC/USD --tick 0.05 --preview"))
                .startsWith("LTC/USD would have tick 0.05 USD, lot 0.01 LTC")
                .contains("would cancel 1 of 3 open orders");
        assertThat(admin(0, "show orders")).contains("100.01");
        assertThat(admin(0, "instrument-terms LTC/USD --tick 0.05")).contains("has cancelled 1 of 3 open orders");
        assertThat(admin(0, "instrument-terms LTC/USD --tick 0.05")).contains(UNCHANGED);
        assertThat(admin(0, "instrument-terms LTC/USD --min-notional 500")).contains("cancelled 0 of 2 open orders");
        assertThat(admin(1, "instrument-terms LTC/USD --tick 0")).contains("INVALID_TICK_OR_LOT");

        assertThat(admin(0, "delist LTC/USD")).startsWith("LTC/USD is delisted, which has cancelled 2 open orders");
        assertThat(admin(0, "delist LTC/USD")).contains(UNCHANGED);
        assertThat(admin(0, "show instruments")).containsPattern("LTC/USD +halted .* 500 delisted");
        assertThat(admin(0, "relist LTC/USD")).startsWith("LTC/USD is relisted. It opens now");
        assertThat(admin(0, "relist LTC/USD")).contains("the status open", UNCHANGED);
    }

    @Test
    void shouldAwaitADelistingThatTakesSeveralSlices() {
        final int orders = 20_001;
        admin(0, "create-asset 50 BIG");
        admin(0, "create-instrument 50 BIG/USD --like DEC/USD");
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 0; i < orders; i++) {
                final TestCommands.Command order =
                        TestCommands.limitOrder(ACCOUNT + 1, 50, Side.BUY, Decimal8.ONE, Decimal8.ONE);
                // Waiting for every hundredth order, which includes the last, also waits for those before it.
                if (i % 100 == 0 || !gateway.offer(order)) {
                    ExchangeTestCluster.accept(gateway, order);
                }
            }
        }

        assertThat(admin(0, "delist BIG/USD")).contains("has cancelled " + orders + " open orders");
        assertThat(admin(0, "show orders")).doesNotContain("BIG/USD");
    }

    @Test
    void shouldSayWhichMarketsStayClosedAfterAHaltOfAll() {
        admin(0, "halt BTC/USD");
        admin(0, "status DEC/BTC cancel-only");
        final String closed = "BTC/USD (halted), DEC/BTC (cancel-only)";

        assertThat(admin(0, "halt all")).contains("these do not open: " + closed);
        assertThat(admin(0, "halt all"))
                .contains("No status has changed", "these do not open: " + closed)
                .doesNotContain("sequence");
        assertThat(page.plan("resume", Map.of("SYMBOL", "all")).effect())
                .startsWith("Every instrument is open, except " + closed);
        assertThat(admin(0, "create-instrument 70 ETH/DEC --like DEC/USD")).contains("only when that halt ends");
        assertThat(admin(0, "resume all")).startsWith("Every instrument is open, except " + closed);
        assertThat(admin(0, "resume all"))
                .contains("except " + closed, "No status has changed")
                .doesNotContain("sequence");
    }

    @Test
    void shouldWarnOfRatesAndRangesThatDoNotSuitThePrice() {
        assertThat(admin(0, "instrument-rules ETH/USD --collar 5"))
                .startsWith("ETH/USD has new rules: collar 0.0005 % (5 ppm)")
                .contains("Warning: a collar of 0.0005 % (5 ppm) is less than one tick at prices below 2000 USD");
        assertThat(admin(0, "instrument-rules ETH/USD --collar 0%"))
                .contains("no collar")
                .doesNotContain("Warning");

        admin(0, "create-asset 60 SHIB");
        final String terms = " --tick 0.00000001 --lot 1 --max-quantity 90000000000";
        assertThat(admin(0, "create-instrument 60 SHIB/USD" + terms)).contains("Warning: the numeric range");
        assertThat(admin(0, "instrument-terms SHIB/USD --lot 10 --price 0.00001 --preview"))
                .contains("92.2 billion SHIB, which at a price of 0.00001 USD are worth 922000 USD");
        assertThat(admin(0, "instrument-terms SHIB/USD --lot 10 --price 0.01 --preview"))
                .doesNotContain("Warning");
        assertThat(admin(0, "create-instrument 61 AR/BTC --tick 0.0000001 --lot 0.1 --max-quantity 1000"))
                .as("a small price in a dear quote asset is not a cheap coin")
                .doesNotContain("Warning");
    }

    @Test
    void shouldRefuseAnOpeningOrARuleAlreadyInTheReview() {
        admin(0, "create-asset 80 LATE");
        admin(0, "create-instrument 80 LATE/USD --like DEC/USD --announced");
        final String tooLate = LocalDate.now(ZoneOffset.UTC).plusYears(2) + "T00:00Z";

        for (final String time : List.of("2020-01-01T00:00Z", tooLate)) {
            assertRefused("INVALID_OPEN_TIME", "reschedule", Map.of("SYMBOL", "LATE/USD", "--opens", time));
            assertRefused(
                    "INVALID_OPEN_TIME",
                    "create-instrument",
                    Map.of("ID", "81", "SYMBOL", "LATE/BTC", "--like", "DEC/BTC", "--opens", time));
        }
        assertRefused("INVALID_DURATION", "reschedule", Map.of("SYMBOL", "LATE/USD", "--opening-auction", "25h"));
        assertRefused("INVALID_DURATION", "halt", Map.of("SYMBOL", "all", "--for", "25h"));
        assertRefused("INVALID_DURATION", "status", Map.of("SYMBOL", "DEC/USD", "STATUS", "open", "--for", "1h"));
        assertRefused("INVALID_DURATION", "instrument-rules", Map.of("SYMBOL", "DEC/USD", "--halt", "25h"));
        assertRefused("less than a lot", "instrument-rules", Map.of("SYMBOL", "DEC/USD", "--max-quantity", "0.001"));
        assertRefused("NOT_LISTED", "halt", Map.of("SYMBOL", "LATE/USD"));
        assertThat(page.plan(
                                "reschedule",
                                Map.of("SYMBOL", "LATE/USD", "--opens", DAY + "T00:00Z", "--opening-auction", "1d"))
                        .effect())
                .endsWith("with an auction of 1d");

        admin(0, "delist LATE/USD");
        assertRefused("INVALID_OPEN_TIME", "relist", Map.of("SYMBOL", "LATE/USD", "--opens", "2020-01-01T00:00Z"));
        admin(0, "relist LATE/USD");
    }

    @Test
    void shouldRefuseAFeeAlreadyInTheReview() {
        assertRefused("INVALID_RATE", "fee-tier", Map.of("TIER", "2", "MAKER_PPM", "0.1%", "TAKER_PPM", "200%"));
        assertRefused(
                "INVALID_RATE",
                "market-fees",
                Map.of("SYMBOL", "DEC/USD", "TIER", "0", "MAKER_PPM", "-100001", "TAKER_PPM", "0"));
        assertRefused(
                "UNKNOWN_FEE_TIER",
                "market-fees",
                Map.of("SYMBOL", "DEC/USD", "TIER", "9", "MAKER_PPM", "0", "TAKER_PPM", "0"));

        assertThat(admin(0, "fee-tier 2 -10% 10%")).startsWith("Fee tier 2 is set");
    }

    @Test
    void shouldRefuseTheScaleOfAUsedAssetAlreadyInTheReview() {
        admin(0, "create-asset 85 USED");
        admin(0, "create-instrument 85 USED/USD --like DEC/USD");
        final Map<String, String> values = Map.of("ASSET", "USED", "--scale", "1000");
        assertThat(page.plan("set-asset", values).effect()).contains("1,000 coins");

        bid(85, "1");
        assertRefused("ASSET_IN_USE", "set-asset", values);

        admin(0, "mass-cancel all --instrument USED/USD");
        assertThat(page.plan("set-asset", values).effect()).contains("1,000 coins");
        admin(0, "adjust --reason gift " + ACCOUNT + " USED 1");
        assertRefused("ASSET_IN_USE", "set-asset", values);
    }

    @Test
    void shouldSayThatAnAccountExistsAlready() {
        admin(0, "create-account 1500");

        assertThat(admin(1, "create-account 1500"))
                .contains("ALREADY_EXISTS: account 1500 exists already, and nothing is changed");
        assertRefused("account 1500 exists already", "create-account", Map.of("ACCOUNT", "1500"));
    }

    private static void assertRefused(final String error, final String action, final Map<String, String> values) {
        assertThatThrownBy(() -> page.plan(action, values), "%s %s", action, values)
                .isInstanceOf(UserError.class)
                .hasMessageContaining(error);
    }

    private static Map<String, String> environment() {
        return Map.of(
                "CLUSTER_HOSTS",
                "127.0.0.1",
                "CLUSTER_BASE_PORT",
                cluster.members().get(0).archiveControl().split(":")[1],
                "OPERATOR_KEY_FILE",
                folder.resolve("operator.key").toString(),
                "DATA_DIR",
                folder.toString());
    }

    private static void bid(final int instrumentId, final String... prices) {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (final String price : prices) {
                ExchangeTestCluster.accept(
                        gateway,
                        TestCommands.limitOrder(ACCOUNT, instrumentId, Side.BUY, Decimal8.parse(price), Decimal8.ONE));
            }
        }
    }

    private static String admin(final int expectedExitCode, final String command) {
        final String[] arguments = ("admin " + command).split(" ");
        final CommandLine commandLine = OperatorCommandLine.of(environment(), arguments);
        final StringWriter out = new StringWriter();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(out, true));
        assertThat(commandLine.execute(arguments)).as("%s: %s", command, out).isEqualTo(expectedExitCode);
        return out.toString();
    }
}
