package io.unidatum.exchange.engine;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes a snapshot incrementally, and compares it byte for byte with a complete snapshot taken at the moment when it
 * started.
 */
public final class SlicedSnapshot {
    private final List<byte[]> expected = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    private final ExchangeStateMachine machine;

    private record Message(SnapshotKey key, byte[] bytes) {}

    public SlicedSnapshot(final ExchangeStateMachine machine) {
        this.machine = machine;
        machine.takeSnapshot((buffer, offset, length) -> expected.add(copy(buffer, offset, length)));
        machine.beginSnapshot(
                (key, buffer, offset, length) -> messages.add(new Message(copy(key), copy(buffer, offset, length))));
    }

    /** Writes a slice. If that completes the snapshot, checks it and returns true. */
    public boolean advance(final int count) {
        final boolean isComplete = machine.continueSnapshot(count);
        if (isComplete) {
            check();
        }
        return isComplete;
    }

    public void finish() {
        if (!advance(Integer.MAX_VALUE)) {
            throw new AssertionError("the snapshot does not end");
        }
    }

    public int messageCount() {
        return messages.size();
    }

    private void check() {
        final List<byte[]> actual = new ArrayList<>();
        final SnapshotTrailer trailer =
                new SnapshotTrailer((buffer, offset, length) -> actual.add(copy(buffer, offset, length)));
        messages.sort(Comparator.comparing(Message::key));
        messages.forEach(message -> trailer.onMessage(new UnsafeBuffer(message.bytes), 0, message.bytes.length));
        trailer.end();
        if (!Arrays.deepEquals(expected.toArray(), actual.toArray())) {
            throw new AssertionError("the snapshot written in slices differs"
                    + ModelledExchange.difference(
                            expected.stream().map(Arrays::toString).toList(),
                            actual.stream().map(Arrays::toString).toList()));
        }
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private static SnapshotKey copy(final SnapshotKey key) {
        final ByteBuffer bytes = ByteBuffer.allocate(SnapshotKey.ENCODED_LENGTH);
        key.write(bytes);
        final SnapshotKey copy = new SnapshotKey();
        copy.read(bytes.flip());
        return copy;
    }
}
