package io.unidatum.exchange.node.archive;

import io.aeron.archive.checksum.Checksum;
import io.unidatum.exchange.protocol.ChainHash;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checksum that the archive keeps with every recorded frame: {@link ChainHash} folded to 32 bits. Aeron's built-in
 * checksum would require opening another JDK package in every process. Thread safe.
 */
public final class FrameChecksum implements Checksum {
    private static final ThreadLocal<UnsafeBuffer> BUFFER = ThreadLocal.withInitial(() -> new UnsafeBuffer(0, 0));

    /** Public because Aeron's archive tool instantiates the checksum by class name. */
    public FrameChecksum() {}

    @Override
    public int compute(final long address, final int offset, final int length) {
        final UnsafeBuffer buffer = BUFFER.get();
        buffer.wrap(address + offset, length);
        return Long.hashCode(ChainHash.extend(ChainHash.INITIAL, buffer, 0, length));
    }
}
