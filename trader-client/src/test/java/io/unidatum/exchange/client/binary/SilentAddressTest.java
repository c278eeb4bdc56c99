package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Linux ignores requests to a port whose backlog is full, which looks like a host without power. */
@EnabledOnOs(OS.LINUX)
class SilentAddressTest extends ScriptedFixture {
    private static final int BACKLOG = 1;

    private final List<AutoCloseable> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() {
        CloseHelper.closeAll(sockets);
    }

    @Test
    void shouldMoveOnWithoutWaitingForTheConnectTimeout() throws IOException, InterruptedException {
        client = BinaryClient.launch(new BinaryClientContext()
                .testAccount(1001)
                .gateways(List.of(silentAddress(), second.address()))
                .heartbeatIntervalMs(60_000)
                .connectTimeoutMs(600_000));

        second.logOn();
        client.awaitLoggedOn(TIMEOUT_NS, TimeUnit.NANOSECONDS);

        assertThat(client.status().gateway()).isEqualTo(second.address());
    }

    private GatewayAddress silentAddress() throws IOException {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        final ServerSocket server = new ServerSocket(0, BACKLOG, loopback);
        sockets.add(server);
        for (int i = 0; i <= BACKLOG; i++) {
            sockets.add(new Socket(loopback, server.getLocalPort()));
        }
        return new GatewayAddress(loopback.getHostAddress(), server.getLocalPort());
    }
}
