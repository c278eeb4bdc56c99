package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.Arrays;

/** The listener of a command in a reserve of the {@link WindowShares}. It frees the slot when the command ends. */
record ReservedListener(CommandListener listener, Runnable release) implements CommandListener {
    /** Wraps the first {@code count} listeners. */
    static CommandListener[] of(final CommandListener[] listeners, final int count, final Runnable release) {
        final CommandListener[] reserved = new CommandListener[count];
        Arrays.setAll(reserved, i -> new ReservedListener(listeners[i], release));
        return reserved;
    }

    @Override
    public CommandIdentity identity() {
        return listener.identity();
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        release.run();
        listener.onOutcome(outcome);
    }

    @Override
    public void onFailure(final CommandFailure failure) {
        release.run();
        listener.onFailure(failure);
    }
}
