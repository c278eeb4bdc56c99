package io.unidatum.exchange.runtime.duty;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Waits for a packet on any of the watched sockets, or a signal. */
final class SocketIdle extends WakingIdle implements AutoCloseable {
    private static final Consumer<SelectionKey> IGNORE_KEY = key -> {};

    private final Selector selector;
    private final List<DatagramChannel> watched = new ArrayList<>();
    private int keepAliveWork;

    SocketIdle(final WakeGroup group, final LongSupplier restNs) {
        super(group, restNs);
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Registers a channel so that an incoming packet ends the wait. Call on the owning thread only. */
    void watch(final DatagramChannel channel) {
        try {
            channel.register(selector, SelectionKey.OP_READ);
            watched.add(channel);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Records keep-alive traffic, which the driver counts as work although no thread needs waking for it. Call on the
     * owning thread only.
     */
    void onKeepAlive(final int work) {
        keepAliveWork += work;
    }

    /** Returns and resets the part of the driver's work count that is due to keep-alives. */
    int takeKeepAliveWork() {
        final int work = keepAliveWork;
        keepAliveWork = 0;
        return work;
    }

    /** Deregisters closed sockets, whose ports stay bound until then. Call once per cycle on the owning thread. */
    void deregisterClosed() {
        boolean isAnyClosed = false;
        for (int i = watched.size() - 1; i >= 0; i--) {
            if (!watched.get(i).isOpen()) {
                watched.remove(i);
                isAnyClosed = true;
            }
        }
        if (isAnyClosed) {
            try {
                selector.selectNow(IGNORE_KEY);
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
    }

    @Override
    void await(final long timeoutMs) {
        try {
            selector.select(IGNORE_KEY, timeoutMs);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    void signal() {
        try {
            selector.wakeup();
        } catch (final ClosedSelectorException ex) {
            // The owning thread has ended, so there is nothing to wake.
            return;
        }
    }

    @Override
    public void close() {
        try {
            selector.close();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
