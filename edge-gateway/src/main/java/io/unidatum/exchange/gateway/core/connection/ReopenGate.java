package io.unidatum.exchange.gateway.core.connection;

import java.util.function.BooleanSupplier;

/**
 * Decides when a gateway that was cut off may report its connections as open again. Such a report takes the connection
 * from any session that has opened it elsewhere in the meantime, so the gateway first reads what it has missed. That
 * wait is short, because the grace periods are running. Not thread safe.
 */
public final class ReopenGate {
    static final long MAX_WAIT_TICKS = 3_000 / LogicalConnections.TIMER_MS;

    private final BooleanSupplier isConnected;
    private final BooleanSupplier isViewCurrent;
    private long connectedTicks;

    public ReopenGate(final BooleanSupplier isConnected, final BooleanSupplier isViewCurrent) {
        this.isConnected = isConnected;
        this.isViewCurrent = isViewCurrent;
    }

    /** Returns whether connections may be reopened now. Call it once per tick of {@link LogicalConnections}. */
    boolean onTick() {
        connectedTicks = isConnected.getAsBoolean() ? connectedTicks + 1 : 0;
        return connectedTicks > MAX_WAIT_TICKS || connectedTicks > 0 && isViewCurrent.getAsBoolean();
    }
}
