package io.unidatum.exchange.network.ethereum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EthereumAddressTest {
    /** The examples of EIP-55. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0x52908400098527886E0F7030069857D2E4169EE7",
                "0xde709f2102306220921060314715629080e2fb77",
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
                "0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359",
                "0xdbF03B407c01E7cD3CBea99509d93f8DDDC8C6FB",
                "0xD1220A0cf47c7B9Be7A2E6BA89F429762e7b9aDb"
            })
    void shouldHaveOneCanonicalForm(final String address) {
        assertThat(EthereumAddress.canonical(address)).contains(address);
        assertThat(EthereumAddress.canonical(address.toLowerCase(Locale.ROOT))).contains(address);
        assertThat(EthereumAddress.canonical(address.toUpperCase(Locale.ROOT))).contains(address);
        assertThat(EthereumAddress.ofWord(
                        "0x" + "0".repeat(24) + address.substring(2).toLowerCase(Locale.ROOT)))
                .isEqualTo(address);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0x",
                "5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD",
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAe",
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed0",
                "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd"
            })
    void shouldRefuseMistypedAddressesAndThoseOfOtherNetworks(final String text) {
        assertThat(EthereumAddress.canonical(text)).isEmpty();
    }
}
