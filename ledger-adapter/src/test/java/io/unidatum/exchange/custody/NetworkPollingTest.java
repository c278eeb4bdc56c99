package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Slow
class NetworkPollingTest extends EthereumHarness {
    @Override
    String usual() {
        return "\"confirmations\": 3,";
    }

    @Test
    void shouldRestUnlessADepositAwaitsConfirmations() throws Exception {
        assertThat(requestsOfASecondStep()).isZero();
        anvil.pay(address(ALICE), ETHER);
        assertThat(requestsOfASecondStep()).isOne();
    }

    private long requestsOfASecondStep() throws IOException {
        final CustodyContext context = new CustodyContext();
        context.pollMs = TimeUnit.HOURS.toMillis(1);
        try (FaultyNode node = new FaultyNode(anvil)) {
            watch.onClose();
            watch = new NetworkWatch(TestNetwork.settings(List.of(node.url()), usual()), context);
            watch.start(dataSource, Terms.always(), exchange);
            watch.doWork();
            assertThat(watch.health().toMap()).containsEntry("status", "UP");
            final long before = node.requests();
            watch.doWork();
            return node.requests() - before;
        }
    }
}
