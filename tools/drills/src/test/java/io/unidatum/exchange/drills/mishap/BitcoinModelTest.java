package io.unidatum.exchange.drills.mishap;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.mishap.BitcoinTransaction.Output;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class BitcoinModelTest {
    /** The key hash of the examples in BIP 173. */
    private static final String KEY_HASH = "751e76e8199196d454941c45d1b3a323f1433bd6";

    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private final BitcoinModel node = new BitcoinModel(BitcoinNetwork.REGTEST);

    @Test
    void shouldConvertBetweenAddressAndScript() {
        assertThat(SegwitAddress.of("bcrt", HexFormat.of().parseHex(KEY_HASH))).isEqualTo(ADDRESS);
        assertThat(SegwitAddress.script(ADDRESS)).isEqualTo("0014" + KEY_HASH);
    }

    @Test
    void shouldLeaveTheWitnessOutOfAnId() {
        final BitcoinTransaction plain = payment(900, "ab".repeat(32) + ":1");
        final String body = plain.raw().substring(8, plain.raw().length() - 8);

        final BitcoinTransaction signed =
                BitcoinTransaction.parse("02000000" + "0001" + body + "0102abcd" + "00000000");

        assertThat(signed).usingRecursiveComparison().ignoringFields("raw").isEqualTo(plain);
        assertThat(signed.inputs()).containsExactly("ab".repeat(32) + ":1");
    }

    @Test
    void shouldMineTheFirstVersionAndLeaveTheCoinThatItsReplacementAdded() {
        final String owner = SegwitAddress.of("bcrt", new byte[20]);
        node.pay(owner, List.of(1_000L, 500L));
        final String deposit = node.respond("getrawmempool").at("/result/0").asText();
        node.mine();
        final BitcoinTransaction first = payment(900, deposit + ":0");
        final BitcoinTransaction replacement = payment(900, deposit + ":0", deposit + ":1");

        assertThat(errorCode(payment(1_001, deposit + ":0"))).isEqualTo(-26);
        assertThat(errorCode(first)).isZero();
        assertThat(errorCode(first)).isZero();
        assertThat(errorCode(replacement)).isEqualTo(-26);
        node.mine();

        assertThat(errorCode(first)).isEqualTo(-27);
        assertThat(errorCode(replacement)).isEqualTo(-25);
        assertThat(node.lostReplacements()).isEqualTo(1);
        assertThat(node.balance(ADDRESS)).isEqualTo(900);
        assertThat(node.balance(owner)).isEqualTo(500);
    }

    private int errorCode(final BitcoinTransaction transaction) {
        return node.respond("sendrawtransaction", transaction.raw())
                .at("/error/code")
                .asInt();
    }

    private static BitcoinTransaction payment(final long satoshis, final String... inputs) {
        return BitcoinTransaction.of(List.of(inputs), List.of(new Output(satoshis, SegwitAddress.script(ADDRESS))));
    }
}
