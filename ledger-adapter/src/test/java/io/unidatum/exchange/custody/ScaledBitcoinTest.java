package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.SyntheticBitcoin;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a Bitcoin-like coin that is listed in thousands, so that one of the ledger's units is 1,000 satoshis. */
@Slow
class ScaledBitcoinTest extends NetworkHarness {
    private final SyntheticBitcoin chain = new SyntheticBitcoin();
    private ScriptedNode node;

    @Override
    protected void prepare() throws Exception {
        node = new ScriptedNode(chain, Duration.ZERO);
        execute("UPDATE assets SET scale = 1000 WHERE name = 'BTC'");
        settings = TestNetwork.bitcoin(node.url(), "\"confirmations\": 1,", 1_000);
    }

    @AfterEach
    void stopNode() {
        CloseHelper.close(node);
    }

    @Test
    void shouldCreditWithoutARestartOrANewBlockOnceTheExchangeIsCorrected() throws Exception {
        execute("UPDATE assets SET scale = 1 WHERE name = 'BTC'");
        runUntilItSays("BTC has the scale 1 at");
        assertThat(watch.health().diagnosis().status()).isEqualTo(HealthStatus.DEGRADED);
        chain.mine(address(ALICE), List.of(2 * ONE), 1);
        runUntil("SELECT state || ' ' || amount FROM network_deposits", "seen 200000000");
        runFor(5);
        assertThat(exchange.deposits()).isZero();

        execute("UPDATE assets SET scale = 1000 WHERE name = 'BTC'");
        runUntil("SELECT state || ' ' || amount FROM network_deposits", "credited 200000");
        assertThat(balance(ALICE, BTC)).isEqualTo(200_000);
        assertThat(watch.health().toMap().toString()).doesNotContain("has the scale");
        assertReconciled();
    }

    @Test
    void shouldCreditAndPayInListedUnits() throws Exception {
        // The first deposit is below the minimum, and is verified by its unspent output once its block is pruned.
        chain.mine(address(ALICE), List.of(60_000_999L), 1);
        runUntil("SELECT state FROM network_deposits", "small");
        chain.prune();
        restart();
        chain.mine(address(ALICE), List.of(2 * ONE), 1);
        runUntil(() -> balance(ALICE, BTC), 260_000L);
        assertReconciled();

        final String recipient = TestNetwork.bitcoinAddress(1);
        withdraw(BTC, 100, recipient);
        withdraw(BTC, 1_000_000_000 * ONE, recipient);
        runUntil(chain::poolSize, 1);
        chain.minePool();
        runUntil("SELECT string_agg(state::text, ' ' ORDER BY withdrawal_id) FROM withdrawals", "2 3");
        assertThat(chain.received(recipient)).isEqualTo(100_000);
        assertThat(text("SELECT reason FROM withdrawals WHERE state = 3")).isEqualTo("too much for bitcoin");
    }
}
