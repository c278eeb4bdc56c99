package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.field.MsgType;

/**
 * Holds a session's orders back until PostgreSQL has shown that it commits, because their reports cannot be sent
 * otherwise. A busy gateway commits all the time, so only an order that follows a quiet period waits for a probe.
 * Confined to the connection's event loop, except for {@link #isRefusing}.
 */
final class OrderGate {
    private static final Logger LOGGER = LoggerFactory.getLogger(OrderGate.class);

    /** After this time, orders are refused, so that they neither execute late nor hold up the cancels behind them. */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    /** The shorter wait of an order that has a cancel behind it. The cancel may not pass it, and must not be late. */
    private static final long MAX_CANCEL_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Set<String> GATED =
            Set.of(MsgType.ORDER_SINGLE, MsgType.ORDER_LIST, MsgType.ORDER_CANCEL_REPLACE_REQUEST);

    private final SessionStore store;
    private final BooleanSupplier hasJustCommitted;
    private final NanoClock clock;
    private final LongSupplier pausedNs;
    private SessionWrite probe;
    private long probedNs;
    private long pausedBeforeProbeNs;
    private long maxWaitNs = MAX_WAIT_NS;
    private volatile boolean isRefusing;

    /** {@code pausedNs} sums the gateway's own pauses, which are no evidence against PostgreSQL. */
    OrderGate(
            final SessionStore store,
            final BooleanSupplier hasJustCommitted,
            final NanoClock clock,
            final LongSupplier pausedNs) {
        this.store = store;
        this.hasJustCommitted = hasJustCommitted;
        this.clock = clock;
        this.pausedNs = pausedNs;
    }

    /** Returns whether an inbound message of a type must wait until {@link #poll} returns true. */
    boolean holds(final String type) {
        if (isRefusing || hasJustCommitted.getAsBoolean() || !GATED.contains(type)) {
            return false;
        }
        // A pause may begin between two readings, so the readings of the pauses enclose those of the clock.
        pausedBeforeProbeNs = pausedNs.getAsLong();
        probedNs = clock.nanoTime();
        probe = store.probe();
        return true;
    }

    /** Checks the probe, and returns true once when the wait is over, whether orders are then accepted or refused. */
    boolean poll(final boolean hasCancelWaiting) {
        if (probe == null) {
            return false;
        }
        final boolean wasHolding = !isRefusing;
        if (probe.isStored()) {
            probe = null;
            isRefusing = false;
            return wasHolding;
        }
        final long limitNs = hasCancelWaiting ? Math.min(maxWaitNs, MAX_CANCEL_DELAY_NS) : maxWaitNs;
        final long elapsedNs = clock.nanoTime() - probedNs;
        final long waitedNs = elapsedNs - (pausedNs.getAsLong() - pausedBeforeProbeNs);
        isRefusing = isRefusing || probe.watch().isStoreLost() || waitedNs >= limitNs;
        if (wasHolding && isRefusing) {
            LOGGER.warn(
                    "event=fix_orders_refused session={} waited_ms={} elapsed_ms={}",
                    store.sessionId(),
                    TimeUnit.NANOSECONDS.toMillis(waitedNs),
                    TimeUnit.NANOSECONDS.toMillis(elapsedNs));
        }
        return wasHolding && isRefusing;
    }

    /** Makes the next {@link #poll} end the wait, whether or not the probe is stored by then. */
    void stopWaiting() {
        maxWaitNs = 0;
    }

    boolean isRefusing() {
        return isRefusing;
    }
}
