package io.unidatum.exchange.engine.command;

import static io.unidatum.exchange.protocol.LittleEndian.getLong;
import static io.unidatum.exchange.protocol.LittleEndian.getUnsignedShort;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * A flyweight over the command being executed, with its decoded headers and the location of its SBE block. The command
 * is in an array, so that the fields of the most frequent ones can be read with {@link LittleEndian}.
 */
public final class Command {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int HEADER_END = BLOCK + CommandHeaderDecoder.ENCODED_LENGTH;
    private static final int VALID_UNTIL = BLOCK + CommandHeaderDecoder.validUntilEncodingOffset();
    private static final int VALID_UNTIL_END = VALID_UNTIL + CommandHeaderDecoder.validUntilEncodingLength();

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();

    private DirectBuffer buffer;
    private byte[] bytes;
    private int offset;
    private int length;
    private int templateId;
    private int blockLength;
    private int version;
    private boolean hasProof;
    private boolean isTest;
    private long requestIdHigh;
    private long requestIdLow;
    private long account;
    private long actor;
    private long connectionId;
    private long validUntil;
    private long now;
    private long clusterSessionId;
    private Bytes32 principal;
    private Role role;
    private CommandIdentity identity;

    /**
     * Decodes as much of the headers as is present. Bytes after the block are not checked; see {@link #isFixed}.
     *
     * @param source wraps an array from its beginning.
     * @return false if the command is too short, has the wrong schema, or has an account id beyond 63 bits.
     */
    public boolean read(final DirectBuffer source, final int sourceOffset, final int sourceLength, final long time) {
        buffer = source;
        bytes = source.byteArray();
        offset = sourceOffset;
        length = sourceLength;
        hasProof = false;
        isTest = false;
        identity = CommandIdentity.REQUEST_ID;
        clear(time);
        if (length < BLOCK) {
            return false;
        }
        final byte[] from = bytes;
        templateId = getUnsignedShort(from, offset + MessageHeaderDecoder.templateIdEncodingOffset());
        blockLength = getUnsignedShort(from, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
        version = getUnsignedShort(from, offset + MessageHeaderDecoder.versionEncodingOffset());
        if (length < HEADER_END) {
            return false;
        }
        final int at = offset + BLOCK;
        requestIdHigh = getLong(from, at + CommandHeaderDecoder.requestIdHighEncodingOffset());
        requestIdLow = getLong(from, at + CommandHeaderDecoder.requestIdLowEncodingOffset());
        account = getLong(from, at + CommandHeaderDecoder.accountEncodingOffset());
        actor = getLong(from, at + CommandHeaderDecoder.actorEncodingOffset());
        connectionId = getLong(from, at + CommandHeaderDecoder.connectionIdEncodingOffset());
        validUntil = getLong(from, at + CommandHeaderDecoder.validUntilEncodingOffset());
        return getUnsignedShort(from, offset + MessageHeaderDecoder.schemaIdEncodingOffset())
                        == ClusterTimeQueryDecoder.SCHEMA_ID
                && blockLength >= CommandHeaderDecoder.ENCODED_LENGTH
                && blockLength <= length - BLOCK
                && account >= 0;
    }

    /** Clears the command, so that events initiated by the exchange itself have an all-zero origin. */
    public void clear(final long time) {
        templateId = 0;
        requestIdHigh = 0;
        requestIdLow = 0;
        account = 0;
        actor = 0;
        connectionId = 0;
        validUntil = 0;
        now = time;
    }

    /**
     * Unwraps a TestOrder, so that its inner command is validated but not executed. The outer command header is kept.
     *
     * @return false if it contains no command that can be tested.
     */
    public boolean openTest() {
        if (tailLength() < HEADER_END) {
            return false;
        }
        messageHeader.wrap(buffer, tailOffset());
        if (messageHeader.schemaId() != ClusterTimeQueryDecoder.SCHEMA_ID
                || !CommandRules.mayBeTested(messageHeader.templateId())
                || messageHeader.blockLength() > tailLength() - BLOCK) {
            return false;
        }
        length = tailLength();
        offset = tailOffset();
        templateId = messageHeader.templateId();
        blockLength = messageHeader.blockLength();
        version = messageHeader.version();
        isTest = true;
        return true;
    }

    /**
     * Determines how a command of a group is identified. A signed command always goes through the request store, which
     * is what prevents the replay of its signature.
     */
    public void identifyInGroup(final long epoch, final long number, final boolean isMarked) {
        if (CommandProof.isNeeded(templateId, account)) {
            return;
        }
        if (isMarked) {
            identity = CommandIdentity.CLIENT_NUMBER;
        } else if ((requestIdHigh | requestIdLow) == 0) {
            identity = CommandIdentity.GATEWAY_NUMBER;
            requestIdHigh = epoch;
            requestIdLow = number;
        }
    }

    public CommandIdentity identity() {
        return identity;
    }

    /** Whether the handler must stop after its checks, and change nothing. */
    public boolean isTest() {
        return isTest;
    }

    /** Whether a well-formed command is one that no limit may refuse. */
    public boolean reducesRisk() {
        return RiskReduction.appliesTo(buffer, offset);
    }

    /** Whether a well-formed command cancels orders and does nothing that a delay could make harmful. */
    public boolean isCancel() {
        return RiskReduction.isCancel(buffer, offset);
    }

    /** A cancel spares the orders that were accepted after this cluster time; Long.MAX_VALUE if it is in time. */
    public long sparesAfter() {
        return validUntil >= now || ValidUntil.deadlineNs(validUntil) >= now
                ? Long.MAX_VALUE
                : ValidUntil.sparesAfterNs(validUntil);
    }

    /** Hashes all bytes except validUntil, which a sender may extend when it retries. */
    public long contentHash() {
        final long hash = ChainHash.extend(ChainHash.INITIAL, buffer, offset, VALID_UNTIL);
        return ChainHash.extend(hash, buffer, offset + VALID_UNTIL_END, length - VALID_UNTIL_END);
    }

    /** Whether the command ends with its fixed-length block. */
    public boolean isFixed() {
        return blockLength == length - BLOCK;
    }

    /** Whether the block is followed by exactly one complete group, with entries of at least the given length. */
    public boolean hasWholeGroup(final int entryLength) {
        final int room = tailLength() - GroupSizeEncodingDecoder.ENCODED_LENGTH;
        return room >= 0 && tailWord(0) >= entryLength && room == tailWord(0) * tailWord(1);
    }

    /** Excludes a trailing signature, if there is one, from the command's length. */
    public void stripProof() {
        if (tailLength() == CommandProof.LENGTH && CommandProof.isNeeded(templateId, account)) {
            length -= CommandProof.LENGTH;
            hasProof = true;
        }
    }

    /** Whether the command carried a valid signature by this key. */
    public boolean isProvenBy(final Bytes32 sender, final SenderCheck senders) {
        return hasProof && senders.isGenuine(sender, buffer, offset, length);
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    /** The array of the {@link #buffer}, with the same offsets. */
    public byte[] bytes() {
        return bytes;
    }

    /** The buffer offset of the fixed-length block. */
    public int blockOffset() {
        return offset + BLOCK;
    }

    /** The buffer offset of the data after the block. */
    public int tailOffset() {
        return offset + BLOCK + blockLength;
    }

    /** The length of the data after the block. */
    public int tailLength() {
        return length - BLOCK - blockLength;
    }

    /** Reads an unsigned 16-bit word from the data after the block. */
    public int tailWord(final int index) {
        return buffer.getShort(tailOffset() + index * Short.BYTES, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }

    public int templateId() {
        return templateId;
    }

    public int blockLength() {
        return blockLength;
    }

    public int version() {
        return version;
    }

    /** Returns the schema version to decode with: 0 if the block is shorter than in version 1, else the header's. */
    public int version(final int blockLengthOfVersion1) {
        return blockLength < blockLengthOfVersion1 ? 0 : version;
    }

    public long requestIdHigh() {
        return requestIdHigh;
    }

    public long requestIdLow() {
        return requestIdLow;
    }

    public long account() {
        return account;
    }

    public long actor() {
        return actor;
    }

    /** The logical connection on which the command arrived; 0 for none. */
    public long connectionId() {
        return connectionId;
    }

    public long validUntil() {
        return validUntil;
    }

    /** The cluster time of the command, in nanoseconds. */
    public long now() {
        return now;
    }

    /** The cluster session on which the command arrived. It does not identify the sender. */
    public long clusterSessionId() {
        return clusterSessionId;
    }

    /** The authenticated key of that session. */
    public Bytes32 principal() {
        return principal;
    }

    /** Sets the session for all commands of a log entry. */
    public void session(final long id, final Bytes32 key) {
        clusterSessionId = id;
        principal = key;
    }

    /** The role of the key that sent the command, once that has been checked; null if it has none. */
    public Role role() {
        return role;
    }

    public void role(final Role value) {
        role = value;
    }
}
