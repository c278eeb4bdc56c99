package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeerWatchTest {
    private final List<MemberEndpoints> members = MemberEndpoints.parse("127.0.0.1,127.0.0.1", FreePorts.basePort(2));
    private final List<Integer> ended = new CopyOnWriteArrayList<>();

    @Test
    void shouldReportEachEndOfAProcess() throws IOException {
        try (PeerWatch watch = PeerWatch.launch(members.get(0), members, ended::add)) {
            for (int i = 1; i <= 2; i++) {
                final int times = i;
                try (PeerWatch peer = PeerWatch.launch(members.get(1), members, member -> {})) {
                    ExchangeTestCluster.await("links", () -> watch.linksUp() == 1 && peer.linksUp() == 1);
                    assertThat(ended).hasSize(times - 1);
                }
                ExchangeTestCluster.await("the end of the peer", () -> ended.size() == times);
            }
            assertThat(ended).containsExactly(1, 1);
        }
    }

    @Test
    void shouldNotMistakeABrokenConnectionForTheEndOfTheProcess() throws IOException {
        final ByteBuffer incarnation = ByteBuffer.allocate(Long.BYTES).putLong(0, 7);
        try (ServerSocket peer = new ServerSocket()) {
            peer.bind(new InetSocketAddress("127.0.0.1", consensusPort(1)));
            try (PeerWatch watch = PeerWatch.launch(members.get(0), members, ended::add)) {
                for (int i = 0; i < 3; i++) {
                    try (Socket connection = peer.accept()) {
                        connection.getOutputStream().write(incarnation.array());
                        ExchangeTestCluster.await("a link", () -> watch.linksUp() == 1);
                    }
                    ExchangeTestCluster.await("the broken link to be noticed", () -> watch.linksUp() == 0);
                }
                assertThat(ended).isEmpty();
                try (Socket connection = peer.accept()) {
                    connection.getOutputStream().write(incarnation.putLong(0, 8).array());
                    ExchangeTestCluster.await("another process to be known", () -> ended.size() == 1);
                }
            }
        }
    }

    @Test
    void shouldReportAPeerThatLeavesBeforeItsProcessEnds() throws IOException {
        try (PeerWatch watch = PeerWatch.launch(members.get(0), members, ended::add);
                PeerWatch peer = PeerWatch.launch(members.get(1), members, member -> {})) {
            ExchangeTestCluster.await("links", () -> watch.linksUp() == 1 && peer.linksUp() == 1);
            peer.leave();
            ExchangeTestCluster.await("the goodbye", () -> ended.size() == 1);
            assertThat(watch.linksUp()).isEqualTo(1);
        }
    }

    /** The peer first resolves to a closed port, and later to an open one. */
    @Test
    void shouldFindAPeerWhoseHostHasAnotherAddressNow() throws IOException {
        final AtomicInteger port = new AtomicInteger(consensusPort(0));
        try (Selector selector = Selector.open();
                ServerSocket peer = new ServerSocket()) {
            peer.bind(new InetSocketAddress("127.0.0.1", consensusPort(1)));
            final PeerLink link =
                    new PeerLink(1, () -> new InetSocketAddress("127.0.0.1", port.get()), selector, System.nanoTime());
            link.step(System.nanoTime());
            port.set(consensusPort(1));
            ExchangeTestCluster.await("a connection to the new address", () -> isAccepted(peer, link, selector));
            link.close();
        }
    }

    private static boolean isAccepted(final ServerSocket peer, final PeerLink link, final Selector selector) {
        try {
            link.step(System.nanoTime());
            selector.select(key -> link.onReady(key, System.nanoTime()), 1);
            peer.setSoTimeout(1);
            peer.accept().close();
            return true;
        } catch (final SocketTimeoutException ex) {
            return false;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Test
    void shouldNotReportAPeerAsEndedThatNeverConnected() throws IOException {
        try (PeerWatch watch = PeerWatch.launch(members.get(0), members, ended::add);
                PeerWatch peer = PeerWatch.launch(members.get(1), members, member -> {})) {
            ExchangeTestCluster.await("links", () -> watch.linksUp() == 1 && peer.linksUp() == 1);
            assertThat(ended).isEmpty();
        }
    }

    private int consensusPort(final int memberId) {
        return members.get(memberId).firstPort() + 2;
    }
}
