package io.unidatum.exchange.simulator.world;

import io.unidatum.exchange.simulator.world.Scheduler.Fiber;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits for simulated sockets in simulated time. */
final class UdpSelector extends AbstractSelector {
    private final Scheduler scheduler = World.get().scheduler;
    private final List<Key> keys = new ArrayList<>();
    private Fiber waiting;
    private boolean mayHaveArrivals;

    UdpSelector() {
        super(null);
    }

    void onArrival() {
        mayHaveArrivals = true;
        wakeup();
    }

    @Override
    public int selectNow(final Consumer<SelectionKey> action) {
        if (!mayHaveArrivals) {
            return 0;
        }
        keys.removeIf(key -> !key.isValid());
        int ready = 0;
        for (int i = 0; i < keys.size(); i++) {
            if (keys.get(i).socket.unreadBytes > 0) {
                ready++;
                action.accept(keys.get(i));
            }
        }
        mayHaveArrivals = ready > 0;
        return ready;
    }

    /** Reports only the keys that were ready before the wait. The caller polls again afterwards. */
    @Override
    public int select(final Consumer<SelectionKey> action, final long timeoutMs) {
        final int ready = selectNow(action);
        waiting = scheduler.current();
        scheduler.park(ready > 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        return ready;
    }

    @Override
    public int selectNow() {
        return selectNow(key -> {});
    }

    @Override
    public Selector wakeup() {
        if (waiting != null) {
            scheduler.unpark(waiting);
        }
        return this;
    }

    @Override
    protected SelectionKey register(final AbstractSelectableChannel channel, final int ops, final Object attachment) {
        final Key key = new Key((UdpSocket) channel);
        key.attach(attachment);
        key.socket.selectors.add(this);
        keys.add(key);
        mayHaveArrivals = true;
        return key;
    }

    @Override
    protected void implCloseSelector() {
        keys.clear();
    }

    @Override
    public Set<SelectionKey> keys() {
        return Set.copyOf(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select(final long timeoutMs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select() {
        throw new UnsupportedOperationException();
    }

    private final class Key extends SelectionKey {
        private final UdpSocket socket;
        private boolean isCancelled;

        Key(final UdpSocket socket) {
            this.socket = socket;
        }

        @Override
        public SelectableChannel channel() {
            return socket;
        }

        @Override
        public Selector selector() {
            return UdpSelector.this;
        }

        @Override
        public boolean isValid() {
            return !isCancelled;
        }

        @Override
        public void cancel() {
            isCancelled = true;
        }

        @Override
        public int interestOps() {
            return OP_READ;
        }

        @Override
        public SelectionKey interestOps(final int ops) {
            return this;
        }

        @Override
        public int readyOps() {
            return OP_READ;
        }
    }
}
