package io.unidatum.exchange.network.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests key derivation against test vectors 1 and 3 of BIP 32. */
class Bip32KeyTest {
    private static final String SEED_1 = "000102030405060708090a0b0c0d0e0f";
    private static final String SEED_3 = "4b381541583be4423346c643850da4b320e46a87ae3d2a4e6da11eba819cd4ac"
            + "ba45d239319ac14f863b8d5ab5a0d0c64d2e8a1e7d1457df2e5a3c51c73235be";

    @ParameterizedTest
    @CsvSource({
        "m, xprv9s21ZrQH143K3QTDL4LXw2F7HEK3wJUD2nW2nRk4stbPy6cq3jPPqjiC"
                + "hkVvvNKmPGJxWUtg6LnF5kejMRNNU3TGtRBeJgk33yuGBxrMPHi",
        "m/0', xprv9uHRZZhk6KAJC1avXpDAp4MDc3sQKNxDiPvvkX8Br5ngLNv1TxvUxt4c"
                + "V1rGL5hj6KCesnDYUhd7oWgT11eZG7XnxHrnYeSvkzY7d2bhkJ7",
        "m/0'/1, xprv9wTYmMFdV23N2TdNG573QoEsfRrWKQgWeibmLntzniatZvR9BmLnvSxq"
                + "u53Kw1UmYPxLgboyZQaXwTCg8MSY3H2EU4pWcQDnRnrVA1xe8fs",
        "m/0'/1/2', xprv9z4pot5VBttmtdRTWfWQmoH1taj2axGVzFqSb8C9xaxKymcFzXBDptWm"
                + "T7FwuEzG3ryjH4ktypQSAewRiNMjANTtpgP4mLTj34bhnZX7UiM",
        "m/0'/1/2'/2, xprvA2JDeKCSNNZky6uBCviVfJSKyQ1mDYahRjijr5idH2WwLsEd4Hsb2Tyh"
                + "8RfQMuPh7f7RtyzTtdrbdqqsunu5Mm3wDvUAKRHSC34sJ7in334",
        "m/0'/1/2'/2/1000000000, xprvA41z7zogVVwxVSgdKUHDy1SKmdb533PjDz7J6N6mV6uS3ze1ai8FHa8k"
                + "mHScGpWmj4WggLyQjgPie1rFSruoUihUZREPSL39UNdE3BBDu76"
    })
    void shouldDeriveVector1(final String path, final String extendedKey) {
        assertDerives(SEED_1, path, extendedKey);
    }

    @ParameterizedTest
    @CsvSource({
        "m, xprv9s21ZrQH143K25QhxbucbDDuQ4naNntJRi4KUfWT7xo4EKsHt2QJDu7K"
                + "Xp1A3u7Bi1j8ph3EGsZ9Xvz9dGuVrtHHs7pXeTzjuxBrCmmhgC6",
        "m/0', xprv9uPDJpEQgRQfDcW7BkF7eTya6RPxXeJCqCJGHuCJ4GiRVLzkTXBAJMu2"
                + "qaMWPrS7AANYqdq6vcBcBUdJCVVFceUvJFjaPdGZ2y9WACViL4L"
    })
    void shouldKeepLeadingZerosAsInVector3(final String path, final String extendedKey) {
        assertDerives(SEED_3, path, extendedKey);
    }

    /** Checks the public keys of test vector 1. */
    @ParameterizedTest
    @CsvSource({
        "m, xpub661MyMwAqRbcFtXgS5sYJABqqG9YLmC4Q1Rdap9gSE8NqtwybGhePY2g"
                + "Z29ESFjqJoCu1Rupje8YtGqsefD265TMg7usUDFdp6W1EGMcet8",
        "m/0', xpub68Gmy5EdvgibQVfPdqkBBCHxA5htiqg55crXYuXoQRKfDBFA1WEjWg"
                + "P6LHhwBZeNK1VTsfTFUHCdrfp1bgwQ9xv5ski8PX9rL2dZXvgGDnw"
    })
    void shouldDerivePublicKeysAlike(final String path, final String publicKey) {
        final Bip32Key key = at(SEED_1, path);
        assertThat(key.publicKey()).hasToString(publicKey);
        final Bip32PublicKey read = Bip32PublicKey.parse(" " + publicKey + "\n");
        assertThat(read).hasToString(publicKey);
        assertThat(read.child(0).child(1_000_000_000))
                .hasToString(key.descend(0, 1_000_000_000).publicKey().toString());
        assertThat(read.child(7).coordinates())
                .isEqualTo(Secp256k1.publicKey(key.child(7).secret()));
    }

    @Test
    void shouldExplainAnInvalidPublicKeyWithoutQuotingIt() {
        final String text = at(SEED_1, "m").publicKey().toString();
        final String secret = "xprv9s21ZrQH143K3QTDL4LXw2F7HEK3wJUD2nW2nRk4stbPy6cq3jPPqjiC"
                + "hkVvvNKmPGJxWUtg6LnF5kejMRNNU3TGtRBeJgk33yuGBxrMPHi";
        assertThatThrownBy(() -> Bip32PublicKey.parse(secret))
                .hasMessageContaining("private key")
                .hasMessageNotContaining(secret.substring(8, 20));
        assertThatThrownBy(() -> Bip32PublicKey.parse(text.replace('7', '8'))).hasMessageContaining("checksum");
        assertThatThrownBy(() -> Bip32PublicKey.parse(text.substring(0, 60))).hasMessageContaining("checksum");
        assertThatThrownBy(() -> Bip32PublicKey.parse("")).hasMessageContaining("checksum");
        assertThatThrownBy(() -> Bip32PublicKey.parse("xpub0")).hasMessageContaining("character 5");
        assertThatThrownBy(() -> Bip32PublicKey.parse("x".repeat(10_000))).hasMessageContaining("checksum");
        assertThatThrownBy(() -> Bip32PublicKey.parse(text).child(-1)).hasMessageContaining("hardened");
    }

    private static void assertDerives(final String seed, final String path, final String extendedKey) {
        final byte[] payload = Base58.decode(extendedKey);
        final Bip32Key key = at(seed, path);
        assertThat(key.secret()).isEqualTo(new BigInteger(1, Arrays.copyOfRange(payload, 46, 78)));
        // The depth, parent, child number and chain code are the same in the private and the public key.
        assertThat(Arrays.copyOfRange(Base58.decode(key.publicKey().toString()), 4, 45))
                .isEqualTo(Arrays.copyOfRange(payload, 4, 45));
    }

    private static Bip32Key at(final String seed, final String path) {
        Bip32Key key = Bip32Key.master(MasterSeed.of(HexFormat.of().parseHex(seed)));
        for (final String step : path.substring(Math.min(path.length(), 2)).split("/")) {
            if (!step.isEmpty()) {
                final boolean hardened = step.endsWith("'");
                final int number = Integer.parseInt(step.replace("'", ""));
                key = key.child(hardened ? number | 0x8000_0000 : number);
            }
        }
        return key;
    }
}
