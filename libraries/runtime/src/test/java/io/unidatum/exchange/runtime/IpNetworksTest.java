package io.unidatum.exchange.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpNetworksTest {
    @ParameterizedTest
    @CsvSource({
        "203.0.113.7, true",
        "203.0.113.8, false",
        "10.1.2.3, true",
        "10.2.2.3, false",
        "2001:db8::9, true",
        "2001:db9::9, false",
        "::ffff:203.0.113.7, true",
        "localhost, false"
    })
    void shouldAllowAddressesInsideItsNetworks(final String address, final boolean isAllowed) {
        final IpNetworks networks = IpNetworks.parse("203.0.113.7, 10.1.0.0/16,2001:db8::/32");
        assertThat(networks.allow(address)).isEqualTo(isAllowed);
        assertThat(networks.allow(null)).isFalse();
    }

    @Test
    void shouldAllowEverythingIfItIsEmpty() {
        assertThat(IpNetworks.parse("").allow(null)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"example.com", "10.0.0.0/33", "10.0.0.0/", "10.0.0.1,,10.0.0.2", "1.2.3.4.5", "/8"})
    void shouldNameAnInvalidNetwork(final String text) {
        assertThatThrownBy(() -> IpNetworks.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
