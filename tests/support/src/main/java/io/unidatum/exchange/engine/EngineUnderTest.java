package io.unidatum.exchange.engine;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Wraps a state machine and captures its journal. */
public final class EngineUnderTest {
    /** An odd message offset, to catch code that assumes a particular offset or alignment. */
    private static final int OFFSET = 3;

    public final Tape tape = new Tape();
    public final ExchangeStateMachine machine = new ExchangeStateMachine(tape, 7, SenderCheck.NONE);

    /** Applies an input to the engine and returns the response, which is empty unless the input is a command. */
    public byte[] apply(final StepWriter.Input input) {
        if (input.message() == null) {
            if (input.sessionCloses()) {
                machine.onSessionClosed(input.time(), input.sessionId());
            } else {
                machine.onTimer(input.time());
            }
            return new byte[0];
        }
        final byte[] message = input.message();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[message.length + OFFSET]);
        buffer.putBytes(OFFSET, message);
        final int length =
                machine.onCommand(input.time(), input.sessionId(), input.key(), buffer, OFFSET, message.length);
        final byte[] response = new byte[length];
        machine.response().getBytes(0, response);
        if (!tape.hasCommandEnded()) {
            throw new AssertionError("the command's last frame does not say so");
        }
        return response;
    }

    public List<byte[]> snapshot() {
        final List<byte[]> messages = new ArrayList<>();
        machine.takeSnapshot((buffer, offset, length) -> {
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            messages.add(message);
        });
        return messages;
    }

    /** Loads snapshot messages into the state machine, which must not have been used yet. */
    public void restore(final List<byte[]> messages) {
        for (final byte[] message : messages) {
            machine.onSnapshotMessage(new UnsafeBuffer(message), 0, message.length);
        }
        tape.startAt(machine);
    }
}
