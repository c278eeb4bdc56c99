package io.unidatum.exchange.node.election;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects within milliseconds that another member's process has exited, because the operating system then closes its
 * connections. Hangs, power loss and network partitions are left to the leader heartbeat timeout, which can therefore
 * be generous.
 *
 * <p>Listens on the TCP port with the same number as the member's UDP consensus port, and keeps a connection to each
 * peer. Uses one dedicated thread, which blocks in a selector.
 */
public final class PeerWatch implements AutoCloseable, Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeerWatch.class);
    private static final long MAX_SELECT_MS = 500;
    private static final long CLOSE_TIMEOUT_MS = 2_000;
    private static final long REFUSED_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final IntConsumer onProcessEnded;
    private final Selector selector;
    private final ServerSocketChannel server;
    private final List<PeerLink> links = new ArrayList<>();
    private final long incarnation = new SecureRandom().nextLong();
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile boolean isLeaving;
    private volatile int linksUp;
    private boolean isRefusing;

    private PeerWatch(final MemberEndpoints own, final List<MemberEndpoints> members, final IntConsumer onProcessEnded)
            throws IOException {
        this.onProcessEnded = onProcessEnded;
        selector = Selector.open();
        server = ServerSocketChannel.open();
        try {
            server.bind(address(own));
            server.configureBlocking(false);
            server.register(selector, SelectionKey.OP_ACCEPT);
        } catch (final IOException ex) {
            CloseHelper.quietCloseAll(server, selector);
            throw ex;
        }
        final long nowNs = System.nanoTime();
        for (final MemberEndpoints member : members) {
            if (member.memberId() != own.memberId()) {
                links.add(new PeerLink(member.memberId(), () -> address(member), selector, nowNs));
            }
        }
        thread = new Thread(this, "peer-watch");
        thread.setDaemon(true);
    }

    /**
     * Binds the port and starts the monitoring thread.
     *
     * @param onProcessEnded called on the watch's thread with the id of a member whose process has ended.
     * @throws IOException if the port cannot be bound.
     */
    public static PeerWatch launch(
            final MemberEndpoints own, final List<MemberEndpoints> members, final IntConsumer onProcessEnded)
            throws IOException {
        final PeerWatch watch = new PeerWatch(own, members, onProcessEnded);
        watch.thread.start();
        return watch;
    }

    /** The number of other members whose process is known to be alive. */
    int linksUp() {
        return linksUp;
    }

    /**
     * Notifies the peers that this member no longer leads, because it is closing or hands over. They treat it as
     * a process exit, although the process still runs. It may be called again in a later term.
     */
    public void leave() {
        isLeaving = true;
        selector.wakeup();
    }

    @Override
    public void run() {
        while (!isClosed) {
            try {
                step();
            } catch (final IOException | RuntimeException ex) {
                if (!isClosed) {
                    LOGGER.warn("action=peer-watch failed", ex);
                }
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        try {
            if (Thread.currentThread() != thread) {
                thread.join(CLOSE_TIMEOUT_MS);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        for (final SelectionKey key : List.copyOf(selector.keys())) {
            CloseHelper.quietClose(key.channel());
        }
        CloseHelper.quietClose(selector);
    }

    private void step() throws IOException {
        final long nowNs = System.nanoTime();
        long waitNs = TimeUnit.MILLISECONDS.toNanos(MAX_SELECT_MS);
        int up = 0;
        for (final PeerLink link : links) {
            if (link.step(nowNs)) {
                ended(link);
            }
            if (link.isUp()) {
                up++;
            } else {
                waitNs = Math.min(waitNs, Math.max(0, link.nextStepNs() - nowNs));
            }
        }
        linksUp = up;
        if (isLeaving) {
            isLeaving = false;
            notifyLeaving();
        }
        selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs)));
        final long selectedNs = System.nanoTime();
        for (final SelectionKey key : selector.selectedKeys()) {
            if (!key.isValid()) {
                continue;
            }
            if (key.attachment() instanceof PeerLink link) {
                if (link.onReady(key, selectedNs)) {
                    ended(link);
                }
            } else if (key.isAcceptable()) {
                accept();
                // A member has started. Connect to it soon, because its exit cannot be detected until then.
                links.forEach(link -> link.retrySoon(selectedNs));
            } else {
                discard(key);
            }
        }
        selector.selectedKeys().clear();
    }

    private void notifyLeaving() {
        for (final SelectionKey key : List.copyOf(selector.keys())) {
            if (key.isValid() && key.attachment() == null && key.channel() instanceof SocketChannel peer) {
                try {
                    peer.write(ByteBuffer.allocate(1));
                } catch (final IOException ex) {
                    CloseHelper.quietClose(peer);
                }
            }
        }
    }

    private void ended(final PeerLink link) {
        LOGGER.info("action=peer-process-ended member={}", link.memberId());
        onProcessEnded.accept(link.memberId());
    }

    private void accept() {
        final SocketChannel peer;
        try {
            peer = server.accept();
            isRefusing = false;
        } catch (final IOException ex) {
            // Accepting can fail if the process is out of file descriptors. The connection stays pending, so pause to
            // avoid spinning.
            if (!isRefusing) {
                isRefusing = true;
                LOGGER.warn("action=peer-watch cannot accept connections: {}", ex.getMessage());
            }
            LockSupport.parkNanos(REFUSED_PAUSE_NS);
            return;
        }
        if (peer == null) {
            return;
        }
        try {
            peer.configureBlocking(false);
            peer.write(ByteBuffer.allocate(Long.BYTES).putLong(incarnation).flip());
            peer.register(selector, SelectionKey.OP_READ);
        } catch (final IOException ex) {
            CloseHelper.quietClose(peer);
        }
    }

    /** Closes an inbound connection at end of stream. Connecting peers send no data. */
    private static void discard(final SelectionKey key) {
        try {
            if (((SocketChannel) key.channel()).read(ByteBuffer.allocate(Long.BYTES)) < 0) {
                CloseHelper.quietClose(key.channel());
            }
        } catch (final IOException ex) {
            CloseHelper.quietClose(key.channel());
        }
    }

    private static InetSocketAddress address(final MemberEndpoints member) {
        final String consensus = member.consensus();
        return new InetSocketAddress(
                member.host(), Integer.parseInt(consensus.substring(consensus.lastIndexOf(':') + 1)));
    }
}
