package io.unidatum.exchange.network.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.file.NetworkFile;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class DestinationTest {
    private static final String BOB = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private static final URI NODE = URI.create("http://127.0.0.1:1");

    private final NetworkSettings ethereum = TestNetwork.settings(List.of(NODE), TestNetwork.PAYING);
    private final NetworkSettings arbitrum = NetworkFile.parse(TestNetwork.text(List.of(NODE), TestNetwork.PAYING)
                    .replace("31337", "42161")
                    .replace("\"ethereum\"", "\"arbitrum\""))
            .get(0);
    private final NetworkSettings bitcoin = TestNetwork.bitcoin(NODE, "");
    private final List<NetworkSettings> all = List.of(bitcoin, ethereum, arbitrum);

    @Test
    void shouldKeepTheChosenNetworkInLettersAndDigits() {
        final Destination chosen = new Destination(BOB, arbitrum.id());
        assertThat(chosen.stored()).isEqualTo(BOB + "on42161");
        assertThat(Destination.parse(chosen.stored())).isEqualTo(chosen);
        assertThat(chosen.among(all, "USD")).isSameAs(arbitrum);
        assertThat(chosen.on(arbitrum)).contains(BOB);
        assertThat(chosen.on(ethereum)).isEmpty();
    }

    @Test
    void shouldTakeTheFirstNetworkWhereNoneIsChosen() {
        final Destination plain = Destination.parse(BOB.toLowerCase(Locale.ROOT));
        assertThat(plain.among(all, "USD")).isSameAs(ethereum);
        assertThat(plain.on(ethereum)).contains(BOB);
        assertThat(plain.among(all, "EUR")).isNull();
    }

    @Test
    void shouldNotPayADestinationOnAnUnknownNetwork() {
        final Destination other = Destination.parse(BOB + "on10");
        assertThat(other.on(other.among(all, "USD"))).isEmpty();
    }
}
