package io.unidatum.exchange.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.network.bitcoin.KeyOrigin;
import io.unidatum.exchange.network.bitcoin.Psbt;
import io.unidatum.exchange.network.ethereum.EthereumTransfer;
import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Verifies our signed transactions with ethers and bitcoinjs-lib. {@code make test-chains} installs them and sets
 * {@code SECOND_OPINIONS} to their folder.
 */
@EnabledIfEnvironmentVariable(named = "SECOND_OPINIONS", matches = ".+")
class SecondOpinionTest {
    private static final int TRIES = 300;
    private static final int HARDENED = 0x8000_0000;

    private final Random random = new Random(37);
    private final NetworkSettings settings =
            TestNetwork.settings(List.of(URI.create("http://127.0.0.1:1")), TestNetwork.PAYING);
    private Process process;
    private BufferedWriter questions;
    private BufferedReader answers;

    @BeforeEach
    void start() throws IOException {
        final Path folder = Path.of(System.getenv("SECOND_OPINIONS"));
        final Path program = folder.resolve("second-opinion.mjs");
        Files.writeString(program, Files.readString(Path.of("src/test/js/second-opinion.mjs")));
        process = new ProcessBuilder("node", program.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        questions = process.outputWriter();
        answers = process.inputReader();
    }

    @AfterEach
    void stop() {
        process.destroy();
    }

    @Test
    void shouldSignForEthereum() throws IOException {
        final Bip32Key payouts = NetworkKeys.ofEthereum(TestNetwork.SEED).payouts();
        for (int i = 0; i < TRIES; i++) {
            final Price price = new Price(21_000 + random.nextInt(1_000_000), number(60), BigInteger.ONE);
            final String recipient = ask(Map.of("key", TestNetwork.key(0), "path", "0/" + i));
            final BigInteger units = number(1 + random.nextInt(80));
            final long nonce = random.nextInt(1_000);
            final EthereumTransfer transfer =
                    new EthereumTransfer(31_337, nonce, price, recipient, settings.coin(), units);
            final BigInteger secret = payouts.descend(0, i % 2).secret();
            final EthereumTransfer.Signed signed = transfer.sign(secret);
            assertThat(ask(Map.of("unsigned", transfer.unsigned(), "secret", "%064x".formatted(secret))))
                    .isEqualTo(signed.raw());
            assertThat(recipient).isEqualTo(new Addresses(settings).deposit(i));
            assertThat(ask(Map.of("raw", signed.raw())))
                    .isEqualTo(signed.id() + " "
                            + new Addresses(settings).wallets().get(i % 2) + " " + recipient + " " + units + " 0x "
                            + nonce + " 31337 " + price.gas() + " " + price.maxFee());
        }
    }

    @Test
    void shouldSignForBitcoin() throws IOException {
        final NetworkKeys keys = NetworkKeys.ofBitcoin(TestNetwork.SEED);
        for (int i = 0; i < TRIES; i++) {
            final List<BitcoinTransfer.Input> inputs = new ArrayList<>();
            for (int input = random.nextInt(5); input >= 0; input--) {
                final byte[] id = new byte[32];
                random.nextBytes(id);
                inputs.add(new BitcoinTransfer.Input(
                        HexFormat.of().formatHex(id) + ":" + random.nextInt(300),
                        1 + number(45).longValue(),
                        keys.deposits().descend(0, random.nextInt(1_000)).secret()));
            }
            final List<BitcoinTransfer.Output> outputs = new ArrayList<>();
            final StringBuilder expected = new StringBuilder();
            for (int output = random.nextInt(5); output >= 0; output--) {
                outputs.add(new BitcoinTransfer.Output(
                        TestNetwork.bitcoinAddress(1 + random.nextInt(100)),
                        number(45).longValue()));
                final BitcoinTransfer.Output last = outputs.get(outputs.size() - 1);
                expected.append(' ').append(last.address()).append(' ').append(last.units());
            }
            final BitcoinTransfer.Signed signed = BitcoinTransfer.sign(inputs, outputs, BitcoinChain.REGTEST);
            final String[] answer = ask(Map.of(
                            "raw",
                            signed.raw(),
                            "spent",
                            inputs.stream()
                                    .map(input -> String.valueOf(input.units()))
                                    .toList()))
                    .split(" ", 4);
            assertThat(answer[0] + " " + answer[1]).isEqualTo(signed.id() + " true");
            assertThat(" " + answer[3]).isEqualTo(expected.toString());
            // The size used for the fee must never be less than the size that nodes compute.
            final int size = BitcoinTransfer.size(
                    inputs.size(),
                    outputs.stream().map(BitcoinTransfer.Output::address).toList(),
                    BitcoinChain.REGTEST);
            assertThat(size).isBetween(Integer.parseInt(answer[2]), Integer.parseInt(answer[2]) + 6);
        }
    }

    /**
     * Signs the PSBT as a hardware wallet would: from nothing but its seed, and only with the previous transactions.
     * The second of them is longer than 65,535 bytes.
     */
    @Test
    void shouldWriteAPsbtThatOthersSign() throws IOException {
        final byte[] seed = new byte[32];
        random.nextBytes(seed);
        final Bip32Key master = Bip32Key.master(MasterSeed.of(seed));
        final Bip32Key account = master.descend(84 | HARDENED, HARDENED, 2 | HARDENED);
        final Bip32Key key = account.descend(0, 7);
        final String cold = BitcoinAddress.of(key.publicKey().compressed(), BitcoinChain.REGTEST);
        final List<byte[]> previous = new ArrayList<>();
        final List<BitcoinTransfer.Input> inputs = new ArrayList<>();
        for (final int count : List.of(1, 2_200)) {
            final BitcoinTransfer.Signed source = BitcoinTransfer.sign(
                    List.of(new BitcoinTransfer.Input("ab".repeat(32) + ":" + count, 200_000_000, BigInteger.TEN)),
                    Collections.nCopies(count, new BitcoinTransfer.Output(cold, 50_000)),
                    BitcoinChain.REGTEST);
            previous.add(HexFormat.of().parseHex(source.raw()));
            inputs.add(new BitcoinTransfer.Input(source.id() + ":" + (count - 1), 50_000, key.secret()));
        }
        final List<BitcoinTransfer.Output> outputs = List.of(
                new BitcoinTransfer.Output(TestNetwork.bitcoinAddress(1), 80_000),
                new BitcoinTransfer.Output(cold, 18_000));
        final String signed =
                BitcoinTransfer.sign(inputs, outputs, BitcoinChain.REGTEST).raw();

        final HexFormat hex = HexFormat.of();
        final String fingerprint =
                hex.formatHex(Secp256k1.hash160(master.publicKey().compressed()), 0, 4);
        for (final String origin : List.of(
                "[" + fingerprint + "/84h/0h/2h]" + account.publicKey() + "/0/7",
                "[" + fingerprint + "/84'/0'/2'/0/7]"
                        + hex.formatHex(key.publicKey().compressed()))) {
            final String psbt = Psbt.of(inputs, outputs, cold, KeyOrigin.parse(origin), previous, BitcoinChain.REGTEST);
            assertThat(ask(Map.of("psbt", psbt, "seed", hex.formatHex(seed)))).isEqualTo("fee 2000 change 1 " + signed);
        }
    }

    private BigInteger number(final int bits) {
        return new BigInteger(bits, random);
    }

    private String ask(final Map<String, ?> question) throws IOException {
        questions.write(new ObjectMapper().writeValueAsString(question) + "\n");
        questions.flush();
        return answers.readLine();
    }
}
