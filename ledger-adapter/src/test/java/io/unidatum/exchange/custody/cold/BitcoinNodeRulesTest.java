package io.unidatum.exchange.custody.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.custody.BitcoinHarness;
import io.unidatum.exchange.custody.trial.NetworkTrial;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Meets the rules of a real node's mempool, its pruning, and its set of unspent outputs. */
@Slow
class BitcoinNodeRulesTest extends BitcoinHarness {
    private static final String VERSIONS = "SELECT max(version) FROM network_transactions";
    private static final String COLD_COINS =
            "SELECT sum(units) FROM network_coins WHERE account_id = -1 AND spent_height IS NULL";

    @Test
    void shouldOutbidARecipientsTransactionWithTheFirstReplacement() throws Exception {
        withdraw(BTC, ONE / 10, FIRST);
        withdraw(BTC, ONE / 5, SECOND);
        final String first = awaitPayment();
        final long childFee = chain.spend(first + ":0", ONE / 10, FIRST_OWNER, 100, 5);

        configure(COLD, 1);
        restart();
        runUntil(VERSIONS, "2");

        assertThat(chain.pool()).hasSize(1).doesNotContain(first);
        confirm();
        runUntil(STATES, "2 2");
        assertThat(Long.parseLong(text("SELECT sum(cost) FROM network_flows"))).isBetween(childFee, childFee + 3_000);
        assertReconciled();
    }

    @Test
    void shouldSendAnExpiredPaymentAgain() throws Exception {
        withdraw(BTC, ONE / 10, FIRST);
        final String payment = awaitPayment();

        chain.expirePool();
        assertThat(chain.pool()).isEmpty();

        assertThat(awaitPayment()).isEqualTo(payment);
    }

    @Test
    void shouldRepriceAnEvictedPaymentAtOnce() throws Exception {
        withdraw(BTC, ONE / 10, FIRST);
        final String evicted = awaitPayment();

        chain.fillPool(20);
        assertThat(chain.pool()).doesNotContain(evicted);

        runUntil("SELECT outcome FROM network_transactions WHERE version = 2", "TAKEN");
        confirm();
        runUntil(STATES, "2");
        assertThat(chain.received(FIRST)).isEqualTo(ONE / 10);
    }

    @Test
    void shouldCompleteAWithdrawalWhoseBlockWasPrunedWhileTheVaultWasDown() throws Exception {
        withdraw(BTC, ONE / 10, FIRST);
        awaitPayment();
        vault.down(true);
        restart();
        chain.minePool();
        final String block =
                chain.call("getblockhash", chain.call("getblockcount").asLong()).asText();
        for (int i = 0; i < 6; i++) {
            chain.mineEmpty(100);
            catchUp();
        }
        chain.prune();
        assertThatThrownBy(() -> chain.call("getblock", block, 0)).hasMessageContaining("pruned");

        execute("UPDATE network_flows SET outcome = replace(outcome, 'BTC', 'ETH')");
        vault.down(false);
        restart();
        runUntilItSays("pruned");
        assertThat(text(STATES)).as("with a forged outcome").isEqualTo("1");

        execute("UPDATE network_flows SET outcome = replace(outcome, 'ETH', 'BTC')");
        runUntil(STATES, "2");
    }

    @Test
    void shouldKnowTheCoinsThatAnAddressHadBeforeItWasWatched() throws Exception {
        assertThat(text(COLD_COINS)).isEqualTo(Long.toString(20 * ONE));
        assertThat(new ColdReturn(settings, null, warning -> {})
                        .unsigned(settings.coin(), BigInteger.valueOf(19 * ONE), dataSource))
                .startsWith("cHNidP8");
        assertThat(reconcile(true).text()).contains("wallets 21 = ledger 0 + reserve 21");

        final long before = chain.call("getblockcount").asLong();
        chain.fund(SECOND, List.of(2 * ONE, ONE));
        catchUp();
        configure(SECOND, 3_600);
        restart();
        runUntil(COLD_COINS, Long.toString(23 * ONE));

        execute("UPDATE network_scans SET next_height = " + before);
        restart();
        assertThat(reconcile(true).text()).as("after its block is read again").contains("CLEAN", "+ reserve 24");
    }

    @Test
    void shouldNotOfferAColdCoinThatAnUnconfirmedReturnSpends() throws Exception {
        chain.spend(text("SELECT coin_id FROM network_coins WHERE account_id = -1"), 20 * ONE, 3, 1, 5);

        assertThatThrownBy(() -> new ColdReturn(settings, null, warning -> {})
                        .unsigned(settings.coin(), BigInteger.valueOf(ONE), dataSource))
                .hasMessageContaining("has only 0");
    }

    @Test
    void shouldPassTheTrialWithTheMethodsThatTheManualAllows() {
        final List<Finding> findings = new ArrayList<>();

        new NetworkTrial(settings, findings::add).run();

        assertThat(findings)
                .filteredOn(finding -> finding.verdict() != Finding.Verdict.OK)
                .singleElement()
                .asString()
                .contains("has one node");
    }
}
