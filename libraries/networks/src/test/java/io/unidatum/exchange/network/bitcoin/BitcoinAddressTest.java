package io.unidatum.exchange.network.bitcoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Bitcoin addresses against the examples in BIP 84, 173, 350 and 13. */
class BitcoinAddressTest {
    @Test
    void shouldDeriveTheAddressesOfBip84() {
        final MasterSeed seed = MasterSeed.of(HexFormat.of()
                .parseHex("5eb00bbddcf069084889a8ab9155568165f5c453ccb85e70811aaed6f6da5fc1"
                        + "9a5ac40b389cd370d086206dec8aa6c43daea6690f20ad3d8d48b2d2ce9e38e4"));
        assertThat(BitcoinAddress.of(
                        NetworkKeys.ofBitcoin(seed)
                                .deposits()
                                .publicKey()
                                .child(0)
                                .child(0)
                                .compressed(),
                        BitcoinChain.MAIN))
                .isEqualTo("bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu");
        assertThat(BitcoinAddress.of(
                        NetworkKeys.ofBitcoin(seed)
                                .deposits()
                                .publicKey()
                                .child(0)
                                .child(1)
                                .compressed(),
                        BitcoinChain.MAIN))
                .isEqualTo("bc1qnjg0jd8228aq7egyzacy8cys3knf9xvrerkf9g");
    }

    @ParameterizedTest
    @CsvSource({
        "BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4, 0014751e76e8199196d454941c45d1b3a323f1433bd6",
        "bc1pw508d6qejxtdg4y5r3zarvary0c5xw7kw508d6qejxtdg4y5r3zarvary0c5xw7kt5nd6y, "
                + "5128751e76e8199196d454941c45d1b3a323f1433bd6751e76e8199196d454941c45d1b3a323f1433bd6",
        "BC1SW50QGDZ25J, 6002751e",
        "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0, "
                + "512079be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798",
        "3P14159f73E4gFr7JterCCQh9QjiTjiZrG, a914e9c3dd0c07aac76179ebc76a6c78d4d67c6c160a87"
    })
    void shouldConvertAValidAddressToItsScript(final String address, final String script) {
        final byte[] bytes = BitcoinAddress.script(address, BitcoinChain.MAIN).orElseThrow();
        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(script);
        assertThat(BitcoinAddress.ofScript(bytes, BitcoinChain.MAIN))
                .get()
                .asString()
                .isEqualToIgnoringCase(address);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "bc1",
                "tc1qw508d6qejxtdg4y5r3zarvary0c5xw7kg3g4ty",
                "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t5",
                "BC13W508D6QEJXTDG4Y5R3ZARVARY0C5XW7KN40WF2",
                "bc1rw5uspcuh",
                "BC1QR508D6QEJXTDG4Y5R3ZARVARYV98GJ9P",
                "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqh2y7hd",
                "bc1gmk9yu",
                "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx",
                "3P14159f73E4gFr7JterCCQh9QjiTjiZrH",
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"
            })
    void shouldRefuseAnInvalidAddress(final String address) {
        assertThat(BitcoinAddress.script(address, BitcoinChain.MAIN)).isEmpty();
    }

    /** Any script must decode either to no address, or to an address with exactly that script. */
    @Test
    void shouldReadAnyScript() {
        final Random random = new Random(37);
        for (int i = 0; i < 20_000; i++) {
            final byte[] script = new byte[random.nextInt(45)];
            random.nextBytes(script);
            if (script.length > 2) {
                script[0] = (byte) (random.nextBoolean() ? 0 : 0x50 + random.nextInt(18));
                script[1] = (byte) (script.length - 2);
            }
            BitcoinAddress.ofScript(script, BitcoinChain.MAIN)
                    .flatMap(address -> BitcoinAddress.script(address, BitcoinChain.MAIN))
                    .ifPresent(again -> assertThat(again).isEqualTo(script));
        }
    }
}
