package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.audit.reconciliation.NetworkReports;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a real node's coin, listed in thousands, and its token with 6 decimals, listed in millions. */
@Slow
class ScaledAssetTest extends EthereumHarness {
    private static final String DEPOSITS =
            "SELECT string_agg(state || ' ' || amount, ', ' ORDER BY asset) FROM network_deposits";

    @Override
    String usual() {
        return TestNetwork.PAYING + "\"confirmations\": 2, \"fee_limit\": \"0.00005\",";
    }

    @Override
    protected void prepare() throws Exception {
        super.prepare();
        execute("UPDATE assets SET scale = CASE name WHEN 'ETH' THEN 1000 WHEN 'USD' THEN 1000000 ELSE 1 END");
        settings = withTokenScale(1_000_000);
        for (final String wallet : new Addresses(settings).wallets()) {
            anvil.pay(wallet, ETHER);
        }
    }

    @Test
    void shouldCreditSweepPayAndReconcileInListedUnits() throws Exception {
        // The asset's own decimals do not limit what a chain delivers.
        execute("UPDATE assets SET decimals = 2");
        anvil.pay(address(ALICE), ETHER.multiply(BigInteger.valueOf(25)));
        anvil.mint(address(ALICE), new BigInteger("2500000123456"));
        mineUntil(DEPOSITS, "credited 2500000, credited 250000012");
        mineUntil("SELECT count(swept_height) FROM network_deposits", "2");
        assertThat(anvil.balance(address(ALICE), true)).isZero();
        assertReconciled();

        withdraw(ETH, ONE / 100, OUTSIDE);
        withdraw(USD, 250_000_012, OUTSIDE);
        mineUntil("SELECT count(*) FROM withdrawals WHERE state = 2", "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER.multiply(BigInteger.TEN));
        assertThat(anvil.balance(OUTSIDE, true)).isEqualTo(new BigInteger("2500000120000"));
        assertReconciled();
        assertThat(reconcile(true).text()).contains("wallets 0.000000003456 = ledger 0.000000003456");
    }

    @Test
    void shouldDelayOnlyTheAssetWhoseScaleDiffersUntilTheFileIsCorrected() throws Exception {
        anvil.mint(address(ALICE), new BigInteger("3000000000000"));
        runUntil(DEPOSITS, "seen 300000000");
        execute("UPDATE assets SET scale = 1000 WHERE name = 'USD'");
        anvil.mine(1);

        final String mismatch = "USD has the scale 1000 at the exchange, but 1000000 in NETWORKS_FILE";
        runUntilItSays(mismatch);
        assertThat(watch.health().diagnosis().status()).isEqualTo(HealthStatus.DEGRADED);
        anvil.pay(address(ALICE), ETHER.multiply(BigInteger.valueOf(25)));
        mineUntil(
                "SELECT string_agg(asset || ' ' || amount, ', ') FROM network_deposits WHERE state = 'credited'",
                "ETH 2500000");
        withdraw(ETH, ONE / 100, OUTSIDE);
        mineUntil("SELECT state FROM withdrawals", "2");
        assertThat(exchange.deposits()).isEqualTo(1);
        assertThat(text("SELECT amount FROM network_deposits WHERE asset = 'USD'"))
                .isEqualTo("300000000000");
        assertThat(NetworkReports.of(settings, dataSource, false).problem()).contains(mismatch);

        settings = withTokenScale(1_000);
        restart();
        runUntil(DEPOSITS, "credited 2500000, credited 300000000000");
        assertThat(balance(ALICE, USD)).isEqualTo(3_000 * ONE);
    }

    @Test
    void shouldCreditNothingWithAScaleWhoseChangeTheLedgerLacks() throws Exception {
        anvil.mint(address(ALICE), new BigInteger("3000000000000"));
        runUntil(DEPOSITS, "seen 300000000");
        exchange.lagging(true);
        exchange.changeScale(USD, 1_000);
        anvil.mine(1);
        runUntilItSays("deposits wait until the ledger has caught up");

        exchange.lagging(false);
        runUntilItSays("USD has the scale 1000 at the exchange");
        assertThat(exchange.deposits()).isZero();

        settings = withTokenScale(1_000);
        restart();
        runUntil(DEPOSITS, "credited 300000000000");
    }

    @Test
    void shouldLoseNoDepositThatIsDustOrTooLargeOnlyAtTheWrongScale() throws Exception {
        execute("UPDATE assets SET scale = 1 WHERE name = 'USD'");
        runUntilItSays("USD has the scale 1 at");
        assertThat(watch.health().diagnosis().status()).isEqualTo(HealthStatus.DEGRADED);
        anvil.mint(address(ALICE), BigInteger.valueOf(5_000_000));
        mineUntil(DEPOSITS, "seen 500000000");
        settings = withTokenScale(1);
        restart();
        mineUntil(DEPOSITS, "credited 500000000");

        execute("UPDATE assets SET scale = 1000000 WHERE name = 'USD'");
        runUntilItSays("USD has the scale 1000000 at");
        anvil.mint(address(BOB), BigInteger.TEN.pow(18));
        mineUntil("SELECT state FROM network_deposits WHERE account_id = " + BOB, "seen");
        settings = withTokenScale(1_000_000);
        restart();
        mineUntil("SELECT state FROM network_deposits WHERE account_id = " + BOB, "credited");
        assertThat(balance(BOB, USD)).isEqualTo(1_000_000 * ONE);
    }

    @Test
    void shouldNeitherPayNorRefundAtTheWrongScale() throws Exception {
        anvil.mint(address(ALICE), new BigInteger("3000000000000"));
        mineUntil("SELECT count(swept_height) FROM network_deposits", "1");
        // At the file's scale, the token would have too few decimals for this withdrawal.
        settings = withTokenScale(1);
        restart();
        final long id = withdraw(USD, ONE + 1, OUTSIDE);
        runUntilItSays("USD has the scale 1000000 at");
        assertThat(watch.health().diagnosis().status()).isEqualTo(HealthStatus.DEGRADED);
        runUntilItSays("withdrawal " + id + " waits: USD has the scale");
        assertThat(text("SELECT state FROM withdrawals")).isEqualTo("1");

        settings = withTokenScale(1_000_000);
        restart();
        mineUntil("SELECT state FROM withdrawals", "2");
        assertThat(anvil.balance(OUTSIDE, true)).isEqualTo(new BigInteger("1000000010000"));
    }

    private NetworkSettings withTokenScale(final int scale) {
        return NetworkFile.parse(TestNetwork.text(List.of(anvil.url()), usual())
                        .replace("\"asset_id\": 3,", "\"asset_id\": 3, \"scale\": 1000,")
                        .replace("\"asset_id\": 4,", "\"asset_id\": 4, \"scale\": " + scale + ","))
                .get(0);
    }

    private void mineUntil(final String query, final String expected) throws Exception {
        runUntil(
                () -> {
                    anvil.mine(1);
                    return text(query);
                },
                expected);
    }
}
