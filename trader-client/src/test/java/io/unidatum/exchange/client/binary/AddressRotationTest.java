package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressRotationTest {
    private static final GatewayAddress GATEWAY = new GatewayAddress("exchange.example.com", 8100);

    private final AddressRotation rotation = new AddressRotation();

    @Test
    void shouldUseEveryAddressWhateverOrderTheNameServerGives() throws Exception {
        assertThat(next("127.0.0.2", "127.0.0.3", "127.0.0.1")).isEqualTo("127.0.0.2");
        assertThat(next("127.0.0.1", "127.0.0.2", "127.0.0.3")).isEqualTo("127.0.0.3");
        assertThat(next("127.0.0.3", "127.0.0.1", "127.0.0.2")).isEqualTo("127.0.0.1");
    }

    @Test
    void shouldFollowANameToItsNewAddress() throws Exception {
        next("127.0.0.1");

        assertThat(next("127.0.0.9")).isEqualTo("127.0.0.9");
    }

    @Test
    void shouldKeepToThePreferredIpVersion() throws Exception {
        next("127.0.0.1", "::1");

        assertThat(next("127.0.0.1", "::1")).isEqualTo("127.0.0.1");
    }

    private String next(final String... literals) throws UnknownHostException {
        final List<InetAddress> resolved = new ArrayList<>();
        for (final String literal : literals) {
            resolved.add(InetAddress.getByName(literal));
        }
        return rotation.next(GATEWAY, resolved).getHostAddress();
    }
}
