package io.unidatum.exchange.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.SyntheticBitcoin;
import io.unidatum.exchange.fixtures.chains.SyntheticChain;
import io.unidatum.exchange.fixtures.chains.SyntheticChain.Content;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads the largest blocks in a JVM with a quarter of the heap that the small profile gives the ledger. */
@Slow
class LargeBlockTest {
    private static final String RECIPIENT = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    @TempDir
    Path folder;

    @Test
    void shouldReadABlockOf200MillionGasOfEvents() throws Exception {
        assertFindsTheDeposits(Content.EVENTS);
    }

    @ParameterizedTest
    @EnumSource(names = {"CALLS", "PAYMENTS", "TRANSACTIONS"})
    void shouldReadOtherBlocksOf200MillionGas(final Content content) throws Exception {
        assertFindsTheDeposits(content);
    }

    /** The block has both the maximum number of outputs and the maximum size. */
    @Test
    void shouldReadAFullBitcoinBlock() throws Exception {
        final String address = TestNetwork.bitcoinAddress(1);
        final SyntheticBitcoin chain = new SyntheticBitcoin();
        chain.mine(address, Collections.nCopies(32_250, 1_000L), 3_000_000);
        assertThat(read(chain, address)).contains("found [32250000 BTC]");
    }

    private void assertFindsTheDeposits(final Content content) throws Exception {
        assertThat(read(new SyntheticChain(content, RECIPIENT, () -> 1), RECIPIENT))
                .contains("found [1000000000000000000 ETH, 1000000 USD]");
    }

    private String read(final ScriptedNode.Script chain, final String address) throws Exception {
        final Path output = folder.resolve("output");
        try (ScriptedNode node = new ScriptedNode(chain, Duration.ZERO)) {
            final Process reader = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx64m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Reader.class.getName(),
                            node.url().toString(),
                            address)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(reader.waitFor(3, TimeUnit.MINUTES)).isTrue();
            } finally {
                reader.destroyForcibly();
            }
        }
        return Files.readString(output);
    }

    /** Reads block 1 from a node, and prints its payments to the given address. */
    static final class Reader {
        public static void main(final String[] arguments) throws NodeException {
            final URI url = URI.create(arguments[0]);
            final String address = arguments[1];
            final NetworkSettings settings =
                    address.startsWith("0x") ? TestNetwork.settings(List.of(url), "") : TestNetwork.bitcoin(url, "");
            final List<String> found = NetworkFile.open(settings, url).block(1).orElseThrow().arrivals().stream()
                    .filter(arrival -> arrival.address().equals(address))
                    .map(arrival -> arrival.units() + " " + arrival.asset())
                    .toList();
            System.out.println("found " + found);
        }
    }
}
