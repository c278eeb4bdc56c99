package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandGroupEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes a CommandGroup. Does not allocate. Not thread safe. */
public final class CommandGroupWriter {
    private static final int BLOCK = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int REQUEST_ID_HIGH = BLOCK + CommandHeaderEncoder.requestIdHighEncodingOffset();
    private static final int REQUEST_ID_LOW = BLOCK + CommandHeaderEncoder.requestIdLowEncodingOffset();

    private final MessagePacker packer =
            new MessagePacker(BLOCK + CommandGroupEncoder.BLOCK_LENGTH, CommandRules.MAX_GROUP_LENGTH);
    private final UnsafeBuffer buffer = new UnsafeBuffer(packer.bytes());
    private final CommandGroupEncoder group =
            new CommandGroupEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    private final byte[] copy = new byte[CommandRules.MAX_LENGTH];

    /**
     * Starts an empty group.
     *
     * @param firstNumber the number of the first command; the others follow without a gap.
     * @param oldestNumber the lowest number that the sender may still send again, which is less than its window below
     *     any number that it has sent.
     */
    public CommandGroupWriter begin(final long epoch, final long firstNumber, final long oldestNumber) {
        final long awaited = firstNumber - oldestNumber;
        if (awaited < 0 || awaited >= CommandRules.MAX_GATEWAY_WINDOW) {
            throw new IllegalArgumentException("number " + firstNumber + " is not in the window of " + oldestNumber);
        }
        packer.clear();
        group.epoch(epoch).firstNumber(firstNumber).awaited((int) awaited).count(0);
        return this;
    }

    /**
     * Appends a command. Returns false if the group is full; any command fits into an empty one.
     *
     * @param length in bytes, including the SBE header, and at most {@link CommandRules#MAX_LENGTH}.
     */
    public boolean add(final DirectBuffer command, final int offset, final int length, final CommandIdentity identity) {
        if (packer.count() == CommandRules.MAX_GROUP_COMMANDS || !packer.hasRoomFor(length)) {
            return false;
        }
        command.getBytes(offset, copy, 0, length);
        if (identity == CommandIdentity.GATEWAY_NUMBER) {
            LittleEndian.putLong(copy, REQUEST_ID_HIGH, 0);
            LittleEndian.putLong(copy, REQUEST_ID_LOW, 0);
        }
        packer.add(copy, 0, length);
        if (identity == CommandIdentity.CLIENT_NUMBER) {
            packer.mark();
        }
        group.count(packer.count());
        return true;
    }

    /** Holds the group from offset 0. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The length of the group in bytes, including its SBE header. */
    public int length() {
        return packer.length();
    }

    public int count() {
        return packer.count();
    }
}
