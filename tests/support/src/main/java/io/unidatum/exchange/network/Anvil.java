package io.unidatum.exchange.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** A real Ethereum node for a test. */
public final class Anvil {
    private Anvil() {}

    /** Starts one; a test without anvil is skipped, except in continuous integration, which installs it. */
    public static EthereumDevnet launch(final String... options) throws IOException {
        final Optional<Path> program = EthereumDevnet.program(null);
        if (program.isEmpty()) {
            assertThat(System.getenv("CI")).as("anvil is not installed").isNull();
            Assumptions.abort("no anvil here: npm install -g " + EthereumDevnet.PACKAGE);
        }
        return EthereumDevnet.launch(program.get(), options);
    }
}
