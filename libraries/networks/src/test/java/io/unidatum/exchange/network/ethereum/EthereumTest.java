package io.unidatum.exchange.network.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.fixtures.chains.Anvil;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.file.NetworkFile;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests deposit detection on a real node. The contracts are short sequences of EVM bytecode. */
class EthereumTest {
    private static final String TOKEN = EthereumDevnet.TOKEN;
    private static final String TRANSFER = "ddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";

    /** Bytecode that emits a Transfer event from its call data, like {@code transfer(address,uint256)}. */
    private static final String TOKEN_CODE = "602435" + "5f52" + "600435" + "33" + "7f" + TRANSFER + "60205f" + "a3";

    private static final BigInteger FINNEY = BigInteger.TEN.pow(15);

    private static EthereumDevnet anvil;
    private static Network network;
    private static String alice;
    private static String bob;

    @BeforeAll
    static void start() throws IOException {
        anvil = Anvil.launch();
        anvil.call("anvil_setCode", TOKEN, "0x" + TOKEN_CODE);
        network = NetworkFile.open(settings(true), anvil.url());
        alice = new Addresses(settings(true)).deposit(1_001);
        bob = new Addresses(settings(true)).deposit(1_002);
    }

    @AfterAll
    static void stop() {
        if (anvil != null) {
            anvil.close();
        }
    }

    @Test
    void shouldReadATransactionsTransfers() throws IOException {
        final String id = anvil.pay(alice, FINNEY);
        assertThat(newest(network).arrivals()).containsExactly(new Arrival(id, alice, "ETH", FINNEY));
        assertThat(newest(NetworkFile.open(settings(false), anvil.url())).arrivals())
                .containsExactly(new Arrival(id, alice, "ETH", FINNEY));
    }

    @Test
    void shouldAddUpAContractsPaymentsToManyRecipients() throws IOException {
        final String id = anvil.send(
                null,
                FINNEY.multiply(BigInteger.TEN),
                paying(alice, FINNEY) + paying(bob, FINNEY) + paying(alice, FINNEY.shiftLeft(1)));
        assertThat(newest(network).arrivals())
                .contains(
                        new Arrival(id, alice, "ETH", FINNEY.multiply(BigInteger.valueOf(3))),
                        new Arrival(id, bob, "ETH", FINNEY));
    }

    /** The transaction succeeds, and the innermost call shows no error: only the enclosing call was reverted. */
    @Test
    void shouldDisregardARevertedTransfer() throws IOException {
        final String id = anvil.send(null, FINNEY.shiftLeft(2), payingAndTakingBack(alice, FINNEY));
        assertThat(anvil.call("eth_getTransactionReceipt", id).path("status").asText())
                .isEqualTo("0x1");
        assertThat(anvil.call("debug_traceTransaction", id, java.util.Map.of("tracer", "callTracer"))
                        .toString())
                .containsIgnoringCase(alice.substring(2));
        assertThat(newest(network).arrivals()).extracting(Arrival::address).doesNotContain(alice);
    }

    @Test
    void shouldFindATokenByItsContractAlone() throws IOException {
        final String data = "a9059cbb" + word(alice) + hex(BigInteger.valueOf(2_500_000), 32);
        final String id = anvil.send(TOKEN, BigInteger.ZERO, data);
        assertThat(newest(network).arrivals())
                .containsExactly(new Arrival(id, alice, "USD", BigInteger.valueOf(2_500_000)));

        final String fake = "0x0000000000000000000000000000000000facade";
        anvil.call("anvil_setCode", fake, "0x" + TOKEN_CODE);
        anvil.send(fake, BigInteger.ZERO, data);
        assertThat(newest(network).arrivals()).isEmpty();
    }

    /** Any sender can nest calls hundreds deep, which must not hide the block's other transactions. */
    @Test
    void shouldReadABlockWithCallsOfAnyDepth() throws IOException {
        final String deep = "0x000000000000000000000000000000000000dee9";
        anvil.call("anvil_setCode", deep, "0x5f5f5f5f5f305af100");
        anvil.call("evm_setAutomine", false);
        try {
            anvil.send(deep, BigInteger.ZERO, "");
            final String id = anvil.pay(bob, FINNEY);
            anvil.mine(1);
            assertThat(newest(network).arrivals()).containsExactly(new Arrival(id, bob, "ETH", FINNEY));
        } finally {
            anvil.call("evm_setAutomine", true);
        }
    }

    @Test
    void shouldKnowItsChain() throws IOException {
        assertThat(network.chain()).matches("0x[0-9a-f]{64}");
        final NetworkSettings other = NetworkFile.parse(
                        TestNetwork.text(List.of(anvil.url()), "").replace("31337", "1"))
                .get(0);
        assertThatThrownBy(() -> NetworkFile.open(other, anvil.url()).chain())
                .isInstanceOf(NodeException.class)
                .hasMessageContaining("chain 31337, not 1");
        final Head before = network.head();
        anvil.mine(6);
        final Head after = network.head();
        assertThat(after.height()).isEqualTo(before.height() + 6);
        assertThat(after.finalHeight()).isBetween(1L, after.height() - 1);
        assertThat(network.block(after.height() + 1)).isEmpty();
    }

    /** The expected addresses are the first that standard wallets derive from this mnemonic. */
    @Test
    void shouldDeriveAddressesAsWalletsDo() {
        assertThat(new Addresses(settings(true)).deposit(0)).isEqualTo("0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266");
        assertThat(new Addresses(settings(true)).deposit(1)).isEqualTo("0x70997970C51812dc3A010C7d01b50e0d17dc79C8");
    }

    private static Block newest(final Network of) throws IOException {
        return of.block(of.head().height()).orElseThrow();
    }

    private static NetworkSettings settings(final boolean traces) {
        return TestNetwork.settings(List.of(anvil.url()), "\"traces\": " + traces + ",");
    }

    /** Returns bytecode in which an inner contract sends ether and reverts, and the outer one ignores the failure. */
    static String payingAndTakingBack(final String to, final BigInteger units) {
        final String inner = paying(to, units) + "5f5ffd";
        final String length = hex(BigInteger.valueOf(inner.length() / 2), 2);
        final String outer = "61" + length + "61%s" + "5f" + "39" + "61" + length + "5f" + "67"
                + hex(units.shiftLeft(1), 8) + "f050" + "00";
        final int start = outer.replace("%s", "0000").length() / 2;
        return outer.formatted(hex(BigInteger.valueOf(start), 2)) + inner;
    }

    /** Returns bytecode that sends ether to an address. */
    static String paying(final String to, final BigInteger units) {
        return "5f5f5f5f" + "67" + hex(units, 8) + "73" + to.substring(2) + "5a" + "f150";
    }

    private static String word(final String address) {
        return "0".repeat(24) + address.substring(2);
    }

    private static String hex(final BigInteger number, final int bytes) {
        return ("%0" + 2 * bytes + "x").formatted(number);
    }
}
