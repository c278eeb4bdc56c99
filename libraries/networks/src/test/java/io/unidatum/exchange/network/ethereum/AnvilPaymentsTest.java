package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.fixtures.chains.Anvil;
import java.io.IOException;

class AnvilPaymentsTest extends PaymentsTest {
    @Override
    EthereumDevnet launch() throws IOException {
        return Anvil.launch();
    }

    @Override
    void stop() {
        if (node != null) {
            node.close();
        }
    }
}
