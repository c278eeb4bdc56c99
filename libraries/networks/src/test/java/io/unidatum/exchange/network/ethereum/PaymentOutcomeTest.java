package io.unidatum.exchange.network.ethereum;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.fixtures.chains.Anvil;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Payment;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaymentOutcomeTest {
    private static final String RECIPIENT = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private static final String REPLACED = "0x" + "1".repeat(64);

    @Test
    void shouldBelieveAFailureOnlyOnceItIsConfirmedOnEveryNode() throws IOException {
        final EthereumDevnet anvil = Anvil.shared();
        final String paid = anvil.pay(RECIPIENT, BigInteger.ONE);
        final String reverted = anvil.send(null, BigInteger.ONE, "5f5ffd");
        assertThat(outcome(reverted, anvil.url())).isEqualTo(PaymentOutcome.UNKNOWN);

        anvil.mine(1);
        assertThat(outcome(reverted, anvil.url())).isEqualTo(PaymentOutcome.REVERTED);
        assertThat(outcome(paid, anvil.url())).isEqualTo(PaymentOutcome.EXECUTED);
        assertThat(outcome(REPLACED, anvil.url())).isEqualTo(PaymentOutcome.UNKNOWN);
        try (FaultyNode liar = new FaultyNode(anvil)) {
            liar.fault(FaultyNode.Fault.LIES);
            assertThat(outcome(paid, liar.url(), anvil.url())).isEqualTo(PaymentOutcome.UNKNOWN);
        }
    }

    private static PaymentOutcome outcome(final String id, final URI... nodes) throws IOException {
        final Payment.Output output =
                new Payment.Output(RECIPIENT, "ETH", BigInteger.ONE, new Payment.Withdrawal(1, 1_001, 1, 0), false);
        final Payment payment = new Payment(
                1, "ethereum", 0, 0, List.of(), List.of(output), List.of(REPLACED, id), "", null, BigInteger.ZERO, 0);
        return PaymentOutcome.of(TestNetwork.settings(List.of(nodes), "\"confirmations\": 2,"), payment);
    }
}
