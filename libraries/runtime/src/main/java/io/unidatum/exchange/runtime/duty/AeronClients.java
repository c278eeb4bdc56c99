package io.unidatum.exchange.runtime.duty;

import io.aeron.Aeron;
import org.agrona.concurrent.AgentInvoker;

/** Runs the conductor of an Aeron client on a thread that sleeps when idle. */
public final class AeronClients {
    private AeronClients() {}

    /**
     * Invokes the conductor. Call it before the steps that use the client, so that they see its results in this cycle.
     *
     * <p>Aeron counts its keep-alive as work, which would wake other threads and start short waits twice a second. An
     * invocation handles one event, so only a second event shows that another cycle is needed.
     *
     * @return the work count.
     */
    public static int conduct(final Aeron aeron) {
        final AgentInvoker conductor = aeron.conductorAgentInvoker();
        return conductor.invoke() > 0 ? conductor.invoke() : 0;
    }
}
