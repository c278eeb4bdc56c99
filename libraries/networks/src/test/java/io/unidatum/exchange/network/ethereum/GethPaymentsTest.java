package io.unidatum.exchange.network.ethereum;

import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the payment tests against Geth. {@code make test-chains} builds it and sets {@code GETH} to it. */
@EnabledIfEnvironmentVariable(named = "GETH", matches = ".+")
class GethPaymentsTest extends PaymentsTest {
    @TempDir
    Path folder;

    private Process process;

    @Override
    EthereumDevnet launch() throws IOException {
        final int port = FreePorts.basePort(1);
        process = new ProcessBuilder(
                        System.getenv("GETH"),
                        "--dev",
                        "--dev.period=1",
                        "--datadir=" + folder,
                        "--http",
                        "--http.addr=127.0.0.1",
                        "--http.port=" + port,
                        "--http.api=eth,debug,txpool,net,web3",
                        "--authrpc.port=0",
                        "--ipcdisable")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        final EthereumDevnet geth = EthereumDevnet.at(URI.create("http://127.0.0.1:" + port));
        await().atMost(Duration.ofSeconds(30)).until(geth::isReady);
        return geth;
    }

    @Override
    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
