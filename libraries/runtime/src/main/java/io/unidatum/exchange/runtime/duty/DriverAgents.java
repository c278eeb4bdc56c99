package io.unidatum.exchange.runtime.duty;

import io.aeron.driver.DriverConductor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import java.lang.reflect.Field;
import java.util.Arrays;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * Invokes the three agents of a media driver separately. Aeron's invoker always runs the sender first and all three
 * together, so a message would need two cycles of everything to pass through a process. Not thread safe.
 */
final class DriverAgents {
    /** The bytes of one invocation above which more packets are expected. */
    static final int HEAVY_TRAFFIC = 3 * 1024;

    private static final int MAX_INVOCATIONS = 16;

    private final AgentInvoker invoker;
    private final ErrorHandler errorHandler;
    private final Receiver receiver;
    private final Sender sender;
    private final DriverConductor conductor;
    private final RingBuffer requests;

    /** Takes the agents of a driver that was launched in the invoker mode. */
    DriverAgents(final MediaDriver driver) {
        invoker = driver.sharedAgentInvoker();
        errorHandler = driver.context().countedErrorHandler();
        receiver = find(Receiver.class);
        sender = find(Sender.class);
        conductor = find(DriverConductor.class);
        requests = (RingBuffer) read(DriverConductor.class, "toDriverCommands", conductor);
    }

    /** Reads packets, and returns a work count that mostly consists of their bytes. */
    int receive() {
        return drain(receiver);
    }

    /** Sends what the publications hold, and returns a work count that mostly consists of its bytes. */
    int send() {
        return drain(sender);
    }

    /** Whether a client's request waits for the conductor. */
    boolean hasRequest() {
        // The queue's memory is unmapped when the driver closes.
        return invoker.isRunning() && requests.size() > 0;
    }

    /** Serves the clients' requests, the timers and flow control. */
    int conduct() {
        return invoke(conductor);
    }

    /** An invocation handles one packet of each stream. Repeating it lets the later agents work in batches. */
    private int drain(final Agent agent) {
        int work = 0;
        for (int i = 0; i < MAX_INVOCATIONS; i++) {
            final int bytes = invoke(agent);
            work += bytes;
            if (bytes < HEAVY_TRAFFIC) {
                break;
            }
        }
        return work;
    }

    private int invoke(final Agent agent) {
        if (!invoker.isRunning()) {
            return 0;
        }
        try {
            return agent.doWork();
        } catch (final AgentTerminationException ex) {
            errorHandler.onError(ex);
            invoker.close();
        } catch (final Throwable ex) {
            errorHandler.onError(ex);
        }
        return 0;
    }

    private <A extends Agent> A find(final Class<A> type) {
        return Arrays.stream((Agent[]) read(CompositeAgent.class, "agents", invoker.agent()))
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Aeron exposes neither the agents nor their queue. */
    private static Object read(final Class<?> type, final String name, final Object owner) {
        try {
            final Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException("the media driver's " + name + " are not where they are expected", ex);
        }
    }
}
