package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

@Slow
class SilentPortTest {
    private static final int TIMEOUT_MS = 1_500;

    @Test
    void shouldNeitherConnectNorRefuse() throws IOException {
        try (SilentPort port = new SilentPort();
                Socket client = new Socket()) {
            final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port.port());

            assertThatThrownBy(() -> client.connect(address, TIMEOUT_MS)).isInstanceOf(SocketTimeoutException.class);
        }
    }
}
