package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Encodes the messages of the Raft log and decodes their responses, as a gateway's cluster client does. */
interface Ingress {
    /** Starts an empty message. */
    void begin();

    /** Appends a command from offset 0, or returns false if the message is full. */
    boolean add(DirectBuffer command, int length);

    /** Ends the message and appends it to the log. */
    void send(long timeNs, CommandLog log);

    void readOutcomes(DirectBuffer response, int offset, int length, Consumer<CommandOutcomeDecoder> consumer);
}
