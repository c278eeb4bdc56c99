package io.unidatum.exchange.runtime.duty;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Waits for a packet on any of the watched sockets, or a signal. */
final class SocketIdle extends WakingIdle implements AutoCloseable {
    private static final Consumer<SelectionKey> ON_SELECTED = key -> ((SocketReadiness) key.attachment()).onSelected();

    /** How long a thread that is too busy to wait may overlook a packet. */
    private static final long SELECT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final Selector selector;
    private final List<DatagramChannel> watched = new ArrayList<>();
    private int keepAliveWork;
    private boolean hasFoundPacket;
    private long selectedNs = System.nanoTime();

    SocketIdle(final WakeGroup group, final LongSupplier restNs) {
        super(group, restNs);
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Registers a channel so that an incoming packet ends the wait. Call on the owning thread only. */
    SocketReadiness watch(final DatagramChannel channel) {
        try {
            final SocketReadiness readiness = new SocketReadiness();
            channel.register(selector, SelectionKey.OP_READ, readiness);
            watched.add(channel);
            return readiness;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Records keep-alive traffic, which the driver counts as work although no thread needs waking for it. Call only
     * while running the driver.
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
            selectNow();
        }
    }

    /** Finds the sockets that hold packets, unless a wait has just done so. Call before the driver's duty cycle. */
    void selectIfDue() {
        if (System.nanoTime() - selectedNs >= SELECT_INTERVAL_NS) {
            selectNow();
        }
    }

    /** Whether a packet has ended the last wait, and nothing else has asked for a cycle since the last call. */
    boolean takeOnlyPackets() {
        return !takeWakeUp() && hasFoundPacket;
    }

    @Override
    boolean hasInput() {
        hasFoundPacket = selectNow() > 0;
        return hasFoundPacket;
    }

    @Override
    void await(final long timeoutMs) {
        try {
            hasFoundPacket = selector.select(ON_SELECTED, timeoutMs) > 0;
            selectedNs = System.nanoTime();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    boolean isConcernedBy(final WakingIdle waker) {
        return !waker.sparesDriver();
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

    /** This may consume a signal, which is harmless: a signalled thread runs another cycle before it blocks. */
    private int selectNow() {
        try {
            final int count = selector.selectNow(ON_SELECTED);
            selectedNs = System.nanoTime();
            return count;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
