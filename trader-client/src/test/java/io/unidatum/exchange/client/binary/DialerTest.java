package io.unidatum.exchange.client.binary;

import static io.unidatum.exchange.client.binary.Dialer.SHORT_TIMEOUT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DialerTest {
    private static final GatewayAddress FIRST = new GatewayAddress("127.0.0.1", 8100);
    private static final GatewayAddress SECOND = new GatewayAddress("127.0.0.2", 8100);
    private static final int TIMEOUT_MS = 2_000;
    private static final int NEVER = Integer.MAX_VALUE;

    private final Dialer dialer = new Dialer();
    private final List<Integer> timeoutsMs = new ArrayList<>();

    @Test
    void shouldNeverWaitLongForASilentAddressWhileAnotherAnswers() throws IOException {
        dial(FIRST, NEVER);
        dial(SECOND, 1);
        dial(FIRST, NEVER);

        assertThat(timeoutsMs).containsExactly(SHORT_TIMEOUT_MS, SHORT_TIMEOUT_MS, SHORT_TIMEOUT_MS);
    }

    @Test
    void shouldConnectOverASlowLinkInTheSecondRound() throws IOException {
        assertThat(List.of(dial(FIRST, 1_500), dial(SECOND, 1_500), dial(FIRST, 1_500)))
                .containsExactly(false, false, true);
    }

    /** Returns whether a socket connects whose peer answers after this time. The socket uses no network. */
    private boolean dial(final GatewayAddress gateway, final int roundTripMs) throws IOException {
        try (Socket socket = new Socket() {
            @Override
            public void connect(final SocketAddress address, final int timeoutMs) throws SocketTimeoutException {
                timeoutsMs.add(timeoutMs);
                if (roundTripMs > timeoutMs) {
                    throw new SocketTimeoutException();
                }
            }
        }) {
            dialer.connect(socket, gateway, TIMEOUT_MS);
            return true;
        } catch (final SocketTimeoutException ex) {
            return false;
        }
    }
}
