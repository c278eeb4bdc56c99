package io.unidatum.exchange.simulator.world;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;

/** Holds back, drops and observes consensus messages at the point where a consensus module reads them. */
public final class ConsensusMessages {
    private final List<Predicate<ConsensusMessage>> holds = new ArrayList<>();
    private final List<Predicate<ConsensusMessage>> drops = new ArrayList<>();
    private final List<Consumer<ConsensusMessage>> observers = new ArrayList<>();

    ConsensusMessages() {}

    @Replaces(Subscription.class)
    public static int poll(final Subscription subscription, final FragmentHandler handler, final int limit) {
        if (subscription.streamId() != ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT) {
            return subscription.poll(handler, limit);
        }
        final ConsensusMessages messages = World.get().messages;
        final long uncountedBefore = World.host().uncountedMessages;
        final int read = subscription.controlledPoll(
                (buffer, offset, length, header) -> messages.deliver(handler, buffer, offset, length, header), limit);
        // Treat dropped messages as if they had never been sent, so that they do not count towards the fragment limit.
        final int delivered = read - (int) (World.host().uncountedMessages - uncountedBefore);
        return delivered == read ? read : delivered + poll(subscription, handler, limit - delivered);
    }

    /** Holds matching messages back. Aeron delivers in order, so all later messages of their senders wait as well. */
    public Obstacle hold(final Predicate<ConsensusMessage> filter) {
        holds.add(filter);
        return () -> holds.remove(filter);
    }

    /** Drops matching messages, as a failed offer does. Later messages still arrive. */
    public Obstacle drop(final Predicate<ConsensusMessage> filter) {
        drops.add(filter);
        return () -> drops.remove(filter);
    }

    /** The observer sees each message just before its receiver does. */
    public void observe(final Consumer<ConsensusMessage> observer) {
        observers.add(observer);
    }

    /** Removes all filters that hold back or drop messages. */
    public void heal() {
        holds.clear();
        drops.clear();
    }

    private Action deliver(
            final FragmentHandler handler,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        final String source = ((Image) header.context()).sourceIdentity();
        final SimulatedMachine from =
                World.get().network.ownerOf(Integer.parseInt(source.substring(source.lastIndexOf(':') + 1)));
        final ConsensusMessage message = ConsensusMessage.decode(from, World.host().machine, buffer, offset);
        if (message != null) {
            if (matches(drops, message)) {
                World.host().uncountedMessages++;
                return Action.CONTINUE;
            }
            if (matches(holds, message)) {
                return Action.ABORT;
            }
            observers.forEach(observer -> observer.accept(message));
        } else if (!drops.isEmpty()) {
            // Clock probes must not separate the messages that a filter brings together.
            World.host().uncountedMessages++;
        }
        handler.onFragment(buffer, offset, length, header);
        return Action.CONTINUE;
    }

    private static boolean matches(final List<Predicate<ConsensusMessage>> filters, final ConsensusMessage message) {
        for (final Predicate<ConsensusMessage> filter : filters) {
            if (filter.test(message)) {
                return true;
            }
        }
        return false;
    }
}
