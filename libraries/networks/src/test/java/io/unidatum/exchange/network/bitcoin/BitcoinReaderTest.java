package io.unidatum.exchange.network.bitcoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.chains.TestNetwork;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BitcoinReaderTest {
    private final BitcoinTransfer.Signed signed = BitcoinTransfer.sign(
            List.of(new BitcoinTransfer.Input("ab".repeat(32) + ":3", 9_000, BigInteger.TEN)),
            List.of(new BitcoinTransfer.Output(TestNetwork.bitcoinAddress(1), 8_000)),
            BitcoinChain.REGTEST);

    @Test
    void shouldReadItsOwnSignedTransactions() {
        final BitcoinReader.Transaction read =
                BitcoinReader.transaction(HexFormat.of().parseHex(signed.raw()));
        assertThat(read.id()).isEqualTo(signed.id());
        assertThat(read.spends()).containsExactly(new BitcoinReader.Spent("ab".repeat(32), 3));
        assertThat(read.outputs()).extracting(BitcoinReader.Output::amount).containsExactly(8_000L);
    }

    @Test
    void shouldReadOrRefuseWhateverANodeSends() {
        final Random random = new Random(37);
        final byte[] block = HexFormat.of().parseHex("00".repeat(80) + "01" + signed.raw());
        int refused = 0;
        for (int i = 0; i < 4_000; i++) {
            final byte[] bytes = Arrays.copyOf(block, i % 2 == 0 ? block.length : random.nextInt(block.length));
            for (int changes = random.nextInt(4); changes > 0 && bytes.length > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? 0xff : random.nextInt());
            }
            try {
                BitcoinReader.block(bytes, transaction -> {});
            } catch (final IllegalArgumentException ex) {
                refused++;
            }
        }
        assertThat(refused).isBetween(2_000, 3_800);
    }
}
