package io.unidatum.exchange.benchmarks.path;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.LockSupport;

/** Reads from many sockets on one thread, to keep the load generator's own CPU use low. */
final class Poller implements AutoCloseable {
    /** The connections come from several loopback addresses, because one may use only half of a gateway's limit. */
    private static final int ADDRESSES = 8;

    private final Selector selector = Selector.open();
    private final Thread thread = new Thread(this::run, "load-reader");
    private int connections;
    private volatile IOException failure;
    private volatile long pauseNs;

    Poller() throws IOException {
        thread.setDaemon(true);
    }

    /** Connects to a local port and registers the reader. Call before {@link #start}. */
    SocketChannel connect(final int port, final Reader reader) throws IOException {
        final SocketChannel channel = SocketChannel.open();
        channel.bind(new InetSocketAddress("127.0.0." + (1 + connections++ % ADDRESSES), 0));
        channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, reader);
        return channel;
    }

    void start() {
        thread.start();
    }

    /** Sets a pause between reads. It saves wake-ups, and adds to the measured latency. */
    void pause(final long ns) {
        pauseNs = ns;
    }

    /** Throws if the reader thread has failed. */
    void check() {
        if (failure != null) {
            throw new IllegalStateException("the exchange closed a connection: " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        try {
            thread.join();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        for (final SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                selector.select(Poller::read);
                LockSupport.parkNanos(pauseNs);
            }
        } catch (final UncheckedIOException ex) {
            failure = ex.getCause();
        } catch (final IOException ex) {
            failure = ex;
        }
        if (failure != null) {
            System.out.println("a connection is lost: " + failure.getMessage());
        }
    }

    private static void read(final SelectionKey key) {
        try {
            ((Reader) key.attachment()).onReadable();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Reads from a socket. */
    interface Reader {
        /** Called on the poller's thread when the socket is readable. */
        void onReadable() throws IOException;
    }
}
