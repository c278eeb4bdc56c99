package io.unidatum.exchange.network.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Payment tests that must pass against every Ethereum node implementation. */
abstract class PaymentsTest {
    static final BigInteger ETHER = BigInteger.TEN.pow(18);
    static final String BOB = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    private final BigInteger secret =
            NetworkKeys.ofEthereum(TestNetwork.SEED).payouts().descend(0, 0).secret();
    EthereumDevnet node;
    private NetworkSettings settings;
    private Network network;
    private EthereumPayments payments;
    private String token;
    private String wallet;
    private long nextHeight;

    /** Starts a node. */
    abstract EthereumDevnet launch() throws Exception;

    abstract void stop() throws Exception;

    @BeforeEach
    void start() throws Exception {
        node = launch();
        final String code;
        try (InputStream hex = EthereumDevnet.class.getResourceAsStream("TestToken.hex")) {
            code = new String(hex.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", "");
        }
        token = deploy(code);
        settings = NetworkFile.parse(TestNetwork.text(List.of(node.url()), TestNetwork.PAYING)
                        .replace(
                                "31337",
                                Long.decode(node.call("eth_chainId").asText()).toString())
                        .replace(EthereumDevnet.TOKEN, token))
                .get(0);
        network = NetworkFile.open(settings).get(0);
        payments = new EthereumPayments(node.url());
        wallet = new Addresses(settings).wallets().get(0);
        nextHeight = network.head().height();
    }

    @AfterEach
    void end() throws Exception {
        stop();
    }

    @Test
    void shouldFindArrivalsAndIgnoreRevertedTransfers() throws Exception {
        network.chain();
        final String alice = new Addresses(settings).deposit(1_001);
        final String ether = node.pay(alice, ETHER);
        assertThat(block(ether).arrivals()).contains(new Arrival(ether, alice, "ETH", ETHER));
        final String dollars = send(token, 0, "40c10f19" + word(alice) + "%064x".formatted(7));
        assertThat(block(dollars).arrivals()).contains(new Arrival(dollars, alice, "USD", BigInteger.valueOf(7)));
        final String inner = send(null, 9, EthereumTest.paying(alice, BigInteger.TWO));
        assertThat(block(inner).arrivals()).contains(new Arrival(inner, alice, "ETH", BigInteger.TWO));
        final String back = send(null, 9, EthereumTest.payingAndTakingBack(alice, BigInteger.TWO));
        assertThat(block(back).pays(back, alice, "ETH")).isFalse();
    }

    /** Geth requires a 10 % higher fee for a replacement, and estimates gas by the rules of its own forks. */
    @Test
    void shouldPayReplaceAndCountTheCost() throws Exception {
        send(token, 0, "40c10f19" + word(wallet) + "%064x".formatted(10));
        block(node.pay(wallet, ETHER));
        final NetworkAsset ether = settings.asset("ETH");
        final NetworkAsset dollars = settings.asset("USD");
        final BigInteger half = ETHER.shiftRight(1);
        final Price price = payments.price(wallet, BOB, ether, half);
        // This transaction stays pending until the previous nonce is mined.
        final EthereumTransfer.Signed stuck = transfer(1, price, ether, half);
        final EthereumTransfer.Signed better = transfer(1, price.orAbove(price), ether, half);
        final EthereumTransfer.Signed tokens =
                transfer(0, payments.price(wallet, BOB, dollars, BigInteger.TEN), dollars, BigInteger.TEN);
        for (final EthereumTransfer.Signed each : List.of(stuck, stuck, better, tokens)) {
            network.post(each.raw());
        }
        final Block first = block(tokens.id());
        final Block second = block(better.id());
        network.post(better.raw());
        assertThat(first.pays(tokens.id(), BOB, "USD")).isTrue();
        assertThat(second.pays(better.id(), BOB, "ETH")).isTrue();
        assertThat(payments.nonce(wallet, second.height())).isEqualTo(2);
        assertThat(payments.balance(BOB, dollars, second.height())).isEqualTo(BigInteger.TEN);
        final BigInteger changed = Stream.of(first, second)
                .distinct()
                .flatMap(block -> block.changes().stream())
                .filter(change -> change.address().equals(wallet) && "ETH".equals(change.asset()))
                .map(Change::units)
                .reduce(BigInteger.ZERO, BigInteger::add);
        assertThat(payments.balance(wallet, ether, second.height())).isEqualTo(ETHER.add(changed));
    }

    /** A transfer that would fail is detected before anything is sent. */
    @Test
    void shouldReportADefiniteRefusalWhenPricing() throws Exception {
        block(send(token, 0, "000af2a1" + word(BOB) + "%064x".formatted(1)));
        assertThatThrownBy(() -> payments.price(wallet, BOB, settings.asset("USD"), BigInteger.ZERO))
                .isInstanceOfSatisfying(
                        NodeException.class, ex -> assertThat(ex.isDefinite()).isTrue())
                .hasMessageContaining("blocked");
    }

    /**
     * Geth's development chain uses the next fork's gas costs, under which creating an account takes about 200,000 gas.
     */
    @Test
    void shouldPayAnUnusedAddressButNoContractThatFails() throws Exception {
        block(node.pay(wallet, ETHER));
        final NetworkAsset ether = settings.coin();
        final BigInteger limit = settings.feeLimitUnits();
        final Price price = payments.payoutPrice(wallet, BOB, ether, BigInteger.TEN, limit);
        final EthereumTransfer.Signed paid = transfer(0, price, ether, BigInteger.TEN);
        network.post(paid.raw());
        assertThat(block(paid.id()).pays(paid.id(), BOB, "ETH")).isTrue();
        assertThatThrownBy(() ->
                        network.post(transfer(0, price, ether, BigInteger.ONE).raw()))
                .as("another transaction with a used nonce")
                .isInstanceOf(NodeException.class);

        // The first contract makes an invalid jump, and the second fails unless gas is free.
        for (final String code : List.of("600256", "3a600557005bfe")) {
            final String contract = deploy(code);
            assertThatThrownBy(() -> payments.payoutPrice(wallet, contract, ether, BigInteger.TEN, limit))
                    .hasMessage("the network refuses to pay this address");
            assertThat(payments.replacementGas(wallet, contract, ether, BigInteger.TEN))
                    .isPositive();
        }
    }

    private String deploy(final String code) throws IOException {
        // These 10 bytes of init code deploy the bytes that follow them.
        final String id = send(null, 0, "61%04x80600a5f395ff3".formatted(code.length() / 2) + code);
        await().ignoreExceptions()
                .until(() -> node.call("eth_getTransactionReceipt", id).has("contractAddress"));
        return node.call("eth_getTransactionReceipt", id)
                .path("contractAddress")
                .asText();
    }

    private EthereumTransfer.Signed transfer(
            final long nonce, final Price price, final NetworkAsset asset, final BigInteger units) {
        return new EthereumTransfer(settings.chainId(), nonce, price, BOB, asset, units).sign(secret);
    }

    /** Returns the block that contains a transaction. Transactions must be looked up in chain order. */
    private Block block(final String transaction) throws IOException {
        await().until(() -> {
            final Optional<Block> block = network.block(nextHeight);
            nextHeight += block.filter(each -> !each.has(transaction)).isPresent() ? 1 : 0;
            return block.filter(each -> each.has(transaction)).isPresent();
        });
        return network.block(nextHeight).orElseThrow();
    }

    private String send(final String to, final int wei, final String data) throws IOException {
        final Map<String, Object> transaction = new HashMap<>(Map.of(
                "from",
                node.call("eth_accounts").get(0).asText(),
                "data",
                "0x" + data,
                "gas",
                "0x7a1200",
                "value",
                "0x" + wei));
        if (to != null) {
            transaction.put("to", to);
        }
        return node.call("eth_sendTransaction", transaction).asText();
    }

    private static String word(final String address) {
        return "0".repeat(24) + address.substring(2);
    }
}
