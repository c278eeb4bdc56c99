package io.unidatum.exchange.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;

/** A real Ethereum node for tests. */
public final class Anvil {
    private static EthereumDevnet shared;
    private static String snapshot;
    private static String baseFee;

    private Anvil() {}

    /** Starts a dedicated node, for a test that needs custom options or has to stop the node. */
    public static EthereumDevnet launch(final String... options) throws IOException {
        return EthereumDevnet.launch(Tool.ANVIL.path(), options);
    }

    /** Returns the node that this JVM's tests use in turn, reverted to its first block. Do not close it. */
    public static synchronized EthereumDevnet shared() throws IOException {
        if (shared == null) {
            shared = launch();
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close, "anvil-shutdown"));
            baseFee = shared.call("eth_getBlockByNumber", "latest", false)
                    .path("baseFeePerGas")
                    .asText();
        } else {
            revert();
        }
        // Reverting consumes the snapshot, so take a new one.
        snapshot = shared.call("evm_snapshot").asText();
        return shared;
    }

    /**
     * Reverts the shared node to its snapshot. The transaction pool, the mining mode and the next base fee are not part
     * of a snapshot, so they are reset separately.
     */
    private static void revert() throws IOException {
        shared.call("evm_setAutomine", false);
        shared.call("anvil_dropAllTransactions");
        // The previous test's last transaction may still be being mined. Blocks are mined one at a time, so mining
        // another block waits for it.
        shared.mine(1);
        assertThat(shared.call("evm_revert", snapshot).asBoolean())
                .as("the shared node has reverted")
                .isTrue();
        shared.call("anvil_setNextBlockBaseFeePerGas", baseFee);
        shared.call("evm_setAutomine", true);
    }
}
