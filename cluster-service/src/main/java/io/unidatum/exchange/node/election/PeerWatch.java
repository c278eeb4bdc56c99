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
 * Notices within milliseconds that the process of another member has ended, however it ended: the operating system
 * closes its connections. A process that hangs, a machine that lost its power and a network that is cut are not noticed
 * here but by the leader's heartbeats, which therefore need not be hasty.
 *
 * <p>Listens by TCP on the number of the member's consensus port (UDP) and keeps a connection to each other member. One
 * thread of its own that sleeps in the operating system.
 */
public final class PeerWatch implements AutoCloseable, Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeerWatch.class);
    private static final long LONGEST_SELECT_MS = 500;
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
     * Starts to watch.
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
     * Tells the others that this member's components have stopped, though its process lives on for a while. They take
     * it for the end of the process.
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
        long waitNs = TimeUnit.MILLISECONDS.toNanos(LONGEST_SELECT_MS);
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
            sayGoodbye();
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
                // A member has started. Until it is linked, its end would go unnoticed.
                links.forEach(link -> link.retrySoon(selectedNs));
            } else {
                discard(key);
            }
        }
        selector.selectedKeys().clear();
    }

    private void sayGoodbye() {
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
            // Out of file descriptors, say. The connection still waits: without a pause, this thread would spin.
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

    /** Who connected says nothing: there is only an end to be read. */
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
