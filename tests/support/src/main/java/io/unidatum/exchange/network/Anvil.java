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

    /** Starts a node for a test that needs options of its own, or stops it. */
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

    /** A snapshot covers neither the pool, nor the mining mode, nor the next base fee. */
    private static void revert() throws IOException {
        shared.call("evm_setAutomine", false);
        shared.call("anvil_dropAllTransactions");
        // Blocks are made one at a time, so this waits for one that the previous test's last transaction has begun.
        shared.mine(1);
        assertThat(shared.call("evm_revert", snapshot).asBoolean())
                .as("the shared node has reverted")
                .isTrue();
        shared.call("anvil_setNextBlockBaseFeePerGas", baseFee);
        shared.call("evm_setAutomine", true);
    }
}
