package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.settings.UrlList;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.vault.TestVault;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The fence locks the term's row, so each fenced transaction changes its xmax and flushes PostgreSQL's log. */
@Slow
class NetworkAtRestTest extends EthereumHarness {
    @Override
    String usual() {
        return TestNetwork.PAYING + "\"confirmations\": 3,";
    }

    @Test
    void shouldPollWithoutAFencedTransactionWhileNoMoneyMoves() throws Exception {
        final CustodyContext context = new CustodyContext();
        context.vaultUrl = UrlList.of(vault.url());
        context.vaultSecret = TestVault.SECRET;
        context.pollMs = 0;
        context.retryMs = 0;
        context.roundMs = TimeUnit.HOURS.toMillis(1);
        execute("UPDATE ledger_term SET token = 1");
        final Terms terms = new Terms();
        terms.begin(1);
        watch.onClose();
        watch = new NetworkWatch(settings, context);
        watch.start(dataSource, terms, exchange);
        await().until(() -> watch.doWork() == 0 && watch.hasRecoveredPayments());
        final String lastFenced = text("SELECT xmax FROM ledger_term");

        for (int poll = 0; poll < 5; poll++) {
            watch.doWork();
        }

        assertThat(watch.health().toMap()).doesNotContainEntry("status", "DOWN");
        assertThat(text("SELECT xmax FROM ledger_term")).isEqualTo(lastFenced);
    }
}
