package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * A gateway's cluster client and journal reader inside the simulation. The client's tests supply it, because they use
 * this module, which therefore cannot depend on the client. An implementation needs a public constructor without
 * parameters.
 */
public interface Gateway {
    /** The result of a command, as reported to its sender. */
    enum Fate {
        ACCEPTED,
        NO_EFFECT,
        IN_DOUBT
    }

    /** Observes the gateway's reader of the journal. */
    interface JournalListener {
        /** Called after the events of each frame. */
        void onFrame(long endPosition);

        /** Called after each duty cycle. The fault is null unless the reader has stopped. */
        void onStatus(boolean isLive, String fault);
    }

    /** Starts the client and the reader, with their media driver's files in a folder. */
    void start(List<MemberEndpoints> members, Path folder, JournalListener journal);

    /** Submits a copy of a command from offset 0. The listener is called exactly once. */
    void submit(DirectBuffer command, int length, CommandIdentity identity, Consumer<Fate> listener);
}
